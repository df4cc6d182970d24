package dev.rekindle.controller.kube;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.Cidr;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Service;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where this controller is installed, what its pod has, and what it may reach.
 *
 * @param namespace of the controller; what a destination names is looked for there and nowhere else
 * @param directories that its pod has
 * @param pods what the pods that it makes are made of
 * @param loopback whether a store may be on this machine itself, as for trials without a cluster
 * @param denied ranges of addresses where no store is, such as those of the cluster's Services and pods
 */
public record Install(
        String namespace, Directories directories, Pods pods, AddressPolicy.Loopback loopback, List<Cidr> denied) {

    /**
     * The directories of the controller's pod.
     *
     * @param work private, in memory if possible, for keys and certificates while they are used
     * @param webIdentityToken file with the pod's token, for {@code credentials.from: WebIdentity} of S3
     */
    public record Directories(Path work, Path webIdentityToken) {}

    /**
     * What the pods that the controller makes in its namespace are made of: those that serve volumes, and those of backups.
     *
     * @param image this controller's own; empty where the install does not say
     * @param environment settings that they share with the controller, by the names of variables
     * @param addresses where a Service of theirs is reached
     */
    public record Pods(Optional<String> image, Map<String, String> environment, Function<Service, URI> addresses) {

        public Pods {
            environment = new TreeMap<>(environment);
        }

        /** The image; fails with {@code DestinationNotReady} and how to say it. */
        public String requiredImage() throws ProblemException {
            return image.orElseThrow(
                    () -> new ProblemException(
                            Reason.DESTINATION_NOT_READY,
                            "it takes a pod of this controller's image, and REKINDLE_IMAGE does not say which that is; set it in the Deployment"));
        }

        /** What the image is pulled with. */
        public List<LocalObjectReference> pullSecrets() {
            return Stream.ofNullable(environment.get("REKINDLE_PULL_SECRET"))
                    .map(LocalObjectReference::new)
                    .toList();
        }

        /** At the addresses that the cluster gives to Services: names would not be resolved when the cluster's own name server is what is lost. */
        public static Pods ofCluster(Optional<String> image, Map<String, String> environment) {
            return new Pods(image, environment, Pods::clusterAddress);
        }

        /** Where this Service is reached. */
        public URI at(Service service) {
            return addresses.apply(service);
        }

        private static URI clusterAddress(Service service) {
            String address = service.getSpec().getClusterIP();
            String host = address.contains(":") ? "[" + address + "]" : address;
            return URI.create("https://" + host + ":"
                    + service.getSpec().getPorts().getFirst().getPort());
        }
    }

    public Install {
        denied = List.copyOf(denied);
    }
}
