package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.etcd.InitialClusterFlag;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.EtcdStartup;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.etcd.MemberList;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the options that {@code restore-localize} needs if something runs before etcd, or hides its settings. Does no I/O. */
record InitContainerOptions(ObservedTarget target, PreflightFindings findings) {
    private static final Pattern PEER_URL = Pattern.compile("https?://([^$,=\\s/]+)");

    /** A single member talks to no peer. This is etcd's default. */
    private static final String UNUSED_PEER_URL = "http://localhost:2380";

    /**
     * Returns the options, and records an obstacle if one cannot be determined.
     *
     * @param running lists the members of the running etcd; asked only if their URLs are needed
     */
    List<String> choose(Supplier<Optional<MemberList>> running) {
        EtcdStartup startup = target.etcd().startup();
        var options = new ArrayList<String>();
        startup.hidden().ifPresent(hidden -> {
            hidden.dataDir().ifPresent(path -> options.add("--etcd-data-dir=" + path));
            hidden.walDir().ifPresent(path -> options.add("--etcd-wal-dir=" + path));
            members(hidden, running).ifPresent(members -> options.add("--members=" + members));
        });
        boolean hasRoom = hasRoomAboveDataDirectory();
        if (startup.profile().hasScript() && hasRoom) {
            options.add("--archive-place=beside");
        }
        addList(
                options,
                "--state-files=",
                startup.profile().stateFiles().stream().filter(file -> hasRoom || !file.startsWith("../")));
        if (target.etcd().dataDir().isEmpty()) {
            addList(
                    options,
                    "--volumes=",
                    DataMount.container(target.expectedPod(), target.container()).stream()
                            .flatMap(etcd -> etcd.getVolumeMounts().stream())
                            .map(VolumeMount::getMountPath)
                            .filter(path -> !path.contains("$")));
        }
        return options;
    }

    private static void addList(List<String> options, String option, Stream<String> values) {
        String list = values.collect(Collectors.joining(","));
        if (!list.isEmpty()) {
            options.add(option + list);
        }
    }

    private boolean hasRoomAboveDataDirectory() {
        return target.etcd()
                .dataDir()
                .flatMap(directory -> DataMount.of(target.expectedPod(), target.container(), directory)
                        .filter(found -> !EtcdStartup.normalized(found.mount().getMountPath())
                                .equals(directory)))
                .isPresent();
    }

    /** Returns {@code pod=url,…} from the stated URL, else from the running etcd, else from the initial cluster in the script. */
    private Optional<String> members(EtcdStartup.HiddenSettings hidden, Supplier<Optional<MemberList>> running) {
        List<String> pods = target.roles().stream().map(PodRole::pod).toList();
        Optional<String> members = hidden.peerUrl()
                .map(url -> pods.stream()
                        .map(pod -> pod + "=" + url.replace(StatedSettings.POD, pod))
                        .collect(Collectors.joining(",")))
                .or(() -> running.get()
                        .flatMap(list -> byPod(pods, InitialClusterFlag.of(list).text())))
                .or(() -> target.etcd().initialCluster().flatMap(cluster -> byPod(pods, cluster)))
                .or(() -> pods.size() == 1 ? Optional.of(pods.getFirst() + "=" + UNUSED_PEER_URL) : Optional.empty());
        String where = target.reference().text();
        if (members.isEmpty()
                || (pods.size() > 1
                        && hidden.peerUrl()
                                .filter(url -> !url.contains(StatedSettings.POD))
                                .isPresent())) {
            findings.add(
                    where,
                    Reason.TARGET_UNKNOWN,
                    "neither the pod spec nor a running member shows the peer URL of each pod; set target.settings.peerURL"
                            + " (--peer-url), such as http://{pod}.SERVICE.NAMESPACE.svc:2380");
        } else if (pods.size() > 1
                && Boolean.TRUE.equals(target.expectedPod().getSpec().getHostNetwork())) {
            findings.add(
                    where,
                    Reason.TARGET_UNKNOWN,
                    "a script hides etcd's settings, and with hostNetwork a pod cannot be recognized by its host name; start etcd"
                            + " directly, with its flags as arguments");
        }
        return members;
    }

    /** Renames each member after its pod, which has the member's name or is the first label of its host. Empty if a pod has no member. */
    private static Optional<String> byPod(List<String> pods, String initialCluster) {
        var members = new ArrayList<String>();
        for (String pod : pods) {
            int before = members.size();
            for (String member : initialCluster.split(",", -1)) {
                String[] parts = member.split("=", 2);
                Matcher url = PEER_URL.matcher(parts[parts.length - 1]);
                if (url.matches()
                        && (parts[0].equals(pod)
                                || url.group(1).startsWith(pod + ".")
                                || url.group(1).startsWith(pod + ":"))) {
                    members.add(pod + "=" + url.group());
                }
            }
            if (members.size() == before) {
                return Optional.empty();
            }
        }
        return Optional.of(String.join(",", members));
    }
}
