package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EndpointsSource;
import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.etcd.EtcdContainer.PodEndpoint;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.Cidr;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Resolves a backup source to etcd endpoints. Pods are matched by their controller reference, not by labels. */
public final class EtcdSources {
    /** etcd streams a snapshot in messages of 32 KiB, and all other responses during a backup are smaller. */
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final KubernetesClient client;
    private final AddressPolicy addresses;
    private final ConnectionOptionsFactory connections;

    /** Creates a resolver that rejects URLs in the denied ranges. The caller owns the client. */
    public EtcdSources(KubernetesClient client, List<Cidr> denied) {
        this.addresses =
                new AddressPolicy(AddressPolicy.Loopback.ALLOWED, AddressPolicy.PrivateNetworks.ALLOWED, denied);
        this.client = client;
        this.connections = new ConnectionOptionsFactory(new Secrets(client));
    }

    /** Returns the name under which the source's backups are stored. */
    public static String name(BackupSource source) {
        if (source.controlPlane() != null) {
            return ControlPlaneNames.ETCD;
        }
        if (source.etcdCluster() != null) {
            return source.etcdCluster().name();
        }
        if (source.statefulSet() != null) {
            return source.statefulSet().name();
        }
        if (source.owner() != null) {
            return source.owner().name();
        }
        return source.endpoints() == null ? "" : source.endpoints().name();
    }

    /**
     * Finds the endpoints and connection options of a source.
     *
     * @param survivor pod name or URL of the only member to use; empty for all members
     * @param files must stay open while the connection is in use
     * @throws ProblemException {@code SourceUnreachable} if the object or its pods do not exist, {@code
     *     SecretNotFound}, {@code BadRequest}
     */
    public ResolvedEtcd find(BackupSource source, String namespace, Optional<String> survivor, PrivateFiles files)
            throws ProblemException {
        if (source.endpoints() != null) {
            return endpoints(source, source.endpoints(), namespace, survivor, files);
        }
        if (source.owner() != null) {
            GenericKubernetesResource owner = owner(source.owner(), namespace);
            Members members = new Members(
                    owner.getKind() + " " + name(source),
                    filterSurvivor(survivor, pods(namespace, pod -> PodOwners.belongsTo(pod, owner))),
                    Optional.of(source.owner().container()));
            return pods(source, namespace, owner.getMetadata().getUid(), members, files);
        }
        if (source.statefulSet() != null) {
            String name = source.statefulSet().name();
            StatefulSet set = client.apps()
                    .statefulSets()
                    .inNamespace(namespace)
                    .withName(name)
                    .get();
            if (set == null) {
                throw notFound("StatefulSet", name, namespace);
            }
            String uid = set.getMetadata().getUid();
            Members members = new Members(
                    "StatefulSet " + name,
                    filterSurvivor(survivor, pods(namespace, pod -> PodOwners.belongsTo(pod, set))),
                    Optional.of(source.statefulSet().container()));
            return pods(source, namespace, uid, members, files);
        }
        String name = name(source);
        GenericKubernetesResource cluster = client.genericKubernetesResources(EtcdClusters.CONTEXT)
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (cluster == null) {
            throw EtcdClusters.areServed(client, namespace)
                    ? notFound(EtcdClusters.KIND, name, namespace)
                    : new ProblemException(
                            Reason.SOURCE_UNREACHABLE,
                            "the API server does not serve the kind EtcdCluster of " + EtcdClusters.API_VERSION
                                    + "; install etcd-operator, or name the StatefulSet in source.statefulSet");
        }
        String uid = cluster.getMetadata().getUid();
        Set<String> owners = ownerUids(namespace, uid, name);
        Members members = new Members(
                EtcdClusters.KIND + " " + name,
                filterSurvivor(
                        survivor,
                        pods(
                                namespace,
                                pod -> isOwnedBy(
                                        pod,
                                        owner -> owners.contains(owner.getUid())
                                                || EtcdClusters.isMember(owner, name)))),
                Optional.empty());
        return pods(source, namespace, uid, members, files);
    }

    /** The pods of an owner. */
    private record Members(String owner, List<Pod> pods, Optional<String> container) {}

    private static List<Pod> filterSurvivor(Optional<String> survivor, List<Pod> pods) throws ProblemException {
        List<Pod> wanted = pods.stream()
                .filter(pod -> survivor.isEmpty()
                        || survivor.get().equals(pod.getMetadata().getName()))
                .toList();
        if (survivor.isPresent() && wanted.isEmpty()) {
            throw new ProblemException(
                    Reason.SOURCE_UNREACHABLE,
                    "this etcd has no pod " + survivor.get() + "; set survivor to a running pod: "
                            + pods.stream()
                                    .map(pod -> pod.getMetadata().getName())
                                    .sorted()
                                    .toList());
        }
        return wanted;
    }

    private ResolvedEtcd endpoints(
            BackupSource source, EndpointsSource named, String namespace, Optional<String> survivor, PrivateFiles files)
            throws ProblemException {
        if (survivor.isPresent() && !named.urls().contains(survivor.get())) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "survivor is " + survivor.get() + ", which is not in source.endpoints.urls; use one of those URLs");
        }
        List<Endpoint> urls = named.urls().stream()
                .filter(url -> survivor.isEmpty() || survivor.get().equals(url))
                .map(url -> Endpoint.parse(url, Endpoint.Scheme.HTTP))
                .toList();
        MemberDiscovery discovery = switch (named.discovery()) {
            case ADVERTISED -> MemberDiscovery.ADVERTISED;
            case NAMED_ONLY -> MemberDiscovery.NAMED_ONLY;
        };
        ConnectionOptions connection = connections.fromSpec(source.tls(), source.auth(), namespace, files);
        var guard = new ConnectionOptions.Guard(Optional.of(addresses), Map.of(), MAX_MESSAGE_BYTES);
        return new ResolvedEtcd(named.name(), Optional.empty(), urls, connection.withGuard(guard), discovery);
    }

    /** Uses only the owner's pods as members, whatever URLs they advertise. */
    private ResolvedEtcd pods(BackupSource source, String namespace, String uid, Members members, PrivateFiles files)
            throws ProblemException {
        List<EtcdContainer> containers = members.pods().stream()
                .flatMap(pod -> members
                        .container()
                        .map(name -> EtcdContainer.named(pod, name))
                        .orElseGet(() -> EtcdContainer.findDefault(pod))
                        .stream())
                .toList();
        if (containers.isEmpty() && !members.pods().isEmpty()) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "the pods of " + members.owner() + " have no container "
                            + members.container().orElse("")
                            + "; set source." + (source.owner() == null ? "statefulSet" : "owner")
                            + ".container to the container that runs etcd");
        }
        List<Endpoint> endpoints = containers.stream()
                .flatMap(etcd -> PodEndpoint.of(etcd, source.tls() != null).stream())
                .toList();
        if (endpoints.isEmpty()) {
            throw new ProblemException(
                    Reason.SOURCE_UNREACHABLE,
                    members.owner() + " in namespace " + namespace + " has "
                            + (members.pods().isEmpty() ? "no pods" : "no pods with an IP address")
                            + "; check why they do not start");
        }
        ConnectionOptions connection = connections.fromPod(containers.getFirst(), source.tls(), source.auth(), files);
        var guard = new ConnectionOptions.Guard(
                Optional.empty(), PodEndpoint.serverNames(containers, source.tls() != null), MAX_MESSAGE_BYTES);
        return new ResolvedEtcd(
                name(source), Optional.of(uid), endpoints, connection.withGuard(guard), MemberDiscovery.NAMED_ONLY);
    }

    /**
     * Returns the UIDs that can own the pods. Depending on its layout, etcd-operator owns them directly or through a
     * StatefulSet of the same name.
     */
    private Set<String> ownerUids(String namespace, String uid, String name) {
        var owners = new HashSet<>(Set.of(uid));
        StatefulSet set = client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (set != null && isOwnedBy(set, owner -> uid.equals(owner.getUid()))) {
            owners.add(set.getMetadata().getUid());
        }
        return owners;
    }

    private List<Pod> pods(String namespace, Predicate<Pod> isMember) {
        return PagedList.of(client.pods().inNamespace(namespace))
                .filter(isMember)
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    private static boolean isOwnedBy(HasMetadata object, Predicate<OwnerReference> owners) {
        return PodOwners.controller(object).filter(owners).isPresent();
    }

    private GenericKubernetesResource owner(BackupSource.OwnerSource owner, String namespace) throws ProblemException {
        return PodOwners.read(client, owner.apiVersion(), owner.kind(), namespace, owner.name())
                .orElseThrow(() -> notFound(owner.kind(), owner.name(), namespace));
    }

    private static ProblemException notFound(String kind, String name, String namespace) {
        return new ProblemException(
                Reason.SOURCE_UNREACHABLE,
                "there is no " + kind + " " + name + " in namespace " + namespace + "; create it, or name another");
    }

    /**
     * A resolved backup source.
     *
     * @param cluster the name under which its backups are stored
     * @param uid of the object that runs the etcd; empty for plain endpoints
     * @param discovery whether members may be contacted at their advertised URLs
     */
    public record ResolvedEtcd(
            String cluster,
            Optional<String> uid,
            List<Endpoint> endpoints,
            ConnectionOptions connection,
            MemberDiscovery discovery) {

        public ResolvedEtcd {
            endpoints = List.copyOf(endpoints);
        }
    }

    /** Names the field or Secret to fix when etcd rejects a source's login or certificates. */
    public static final class SourceProblems {
        private static final String RETRY_ADVICE = ", and create another EtcdBackup";

        private SourceProblems() {}

        /** Translates an etcd error. */
        public static ProblemException of(BackupSource source, EtcdException failure) {
            ProblemException problem = Problems.of(failure, Reason.SOURCE_UNREACHABLE);
            return switch (problem.reason()) {
                case SOURCE_NOT_PERMITTED -> withAdvice(problem, loginAdvice(source.auth()));
                case SOURCE_TLS_FAILED -> withAdvice(problem, tlsAdvice(source.tls()));
                default -> problem;
            };
        }

        private static ProblemException withAdvice(ProblemException problem, String remedy) {
            return new ProblemException(
                    problem.reason(), problem.userMessage() + "; " + remedy + RETRY_ADVICE, problem);
        }

        private static String loginAdvice(@Nullable EtcdAuth auth) {
            return auth == null
                    ? "name a Secret with username and password in source.auth.secret, or one with root's client certificate in source.tls.secret"
                    : "correct the login in Secret " + auth.secret().name();
        }

        private static String tlsAdvice(@Nullable EtcdTls tls) {
            return tls == null
                    ? "name a Secret with ca.crt, tls.crt and tls.key in source.tls.secret"
                    : "correct the certificates in Secret " + tls.secret().name()
                            + ", or if they are for another host name, set source.tls.serverName (--etcd-server-name)";
        }
    }
}
