package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.destination.CertificateAuthority;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.destination.GcsDestination;
import dev.rekindle.api.destination.PrivateNetworks;
import dev.rekindle.api.destination.S3Destination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.SecretValues;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.volume.KeeperAccess;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.gcs.GcsCredentials;
import dev.rekindle.objectstore.gcs.GcsStore;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.PemTls;
import dev.rekindle.objectstore.remote.RemoteOptions;
import dev.rekindle.objectstore.remote.RemoteStore;
import dev.rekindle.objectstore.remote.SharedSecret;
import dev.rekindle.objectstore.s3.S3Credentials;
import dev.rekindle.objectstore.s3.S3Options;
import dev.rekindle.objectstore.s3.S3Store;
import dev.rekindle.objectstore.s3.Secret;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Opens a destination's store, with the Secrets and ConfigMaps that it names in the install namespace. */
final class Opening {
    private final Secrets secrets;
    private final Install install;
    private final PrivateFiles files;

    /** The files must stay open as long as the store. */
    Opening(Secrets secrets, Install install, PrivateFiles files) {
        this.secrets = secrets;
        this.install = install;
        this.files = files;
    }

    /** Opens the store. Throws {@link IllegalArgumentException}, with a message for users, if the spec is invalid. */
    ObjectStore store(EtcdBackupDestination destination) throws ProblemException, ObjectStoreException {
        EtcdBackupDestinationSpec spec = destination.getSpec();
        if (spec.s3() != null) {
            return S3Store.open(S3Choices.asProbed(s3(spec.s3()), destination));
        }
        if (spec.gcs() != null) {
            return gcs(spec.gcs());
        }
        if (spec.pvc() != null) {
            return volume(spec, KeeperAccess.of(destination.getMetadata().getName(), install.namespace(), secrets));
        }
        throw new ProblemException(Reason.BAD_REQUEST, "the destination must set one of s3, gcs and pvc");
    }

    /** Returns the URL to show to users. */
    static String location(EtcdBackupDestinationSpec spec) {
        if (spec.s3() != null) {
            return "s3://" + spec.s3().bucket() + "/"
                    + Optional.ofNullable(spec.s3().prefix()).orElse("");
        }
        if (spec.gcs() != null) {
            return "gs://" + spec.gcs().bucket() + "/"
                    + Optional.ofNullable(spec.gcs().prefix()).orElse("");
        }
        return spec.pvc() == null
                ? ""
                : "pvc://" + spec.pvc().claimName() + "/"
                        + Optional.ofNullable(spec.pvc().prefix()).orElse("");
    }

    private S3Options s3(S3Destination spec) throws ProblemException {
        Optional<SecretReference> customerKey =
                Optional.ofNullable(spec.encryption()).flatMap(key -> Optional.ofNullable(key.customerKeySecret()));
        var material = new S3Choices.Material(
                s3Credentials(spec),
                authority(Optional.ofNullable(spec.certificateAuthority())),
                customerKey(customerKey));
        return S3Choices.options(spec, material, addresses(spec.privateNetworks()));
    }

    private S3Credentials s3Credentials(S3Destination spec) throws ProblemException {
        return switch (spec.credentials().from()) {
            case AMBIENT -> new S3Credentials.Ambient();
            case WEB_IDENTITY ->
                new S3Credentials.WebIdentity(
                        Optional.ofNullable(spec.credentials().roleArn()).orElse(""),
                        install.directories().webIdentityToken(),
                        "rekindle");
            case SECRET -> {
                SecretValues values =
                        named(Optional.ofNullable(spec.credentials().secret()), "credentials.secret");
                Optional<Secret> session = values.optional("sessionToken").isPresent()
                        ? Optional.of(new Secret(values.text("sessionToken")))
                        : Optional.empty();
                yield new S3Credentials.Static(
                        values.text("accessKeyID"), new Secret(values.text("secretAccessKey")), session);
            }
        };
    }

    private ObjectStore gcs(GcsDestination spec) throws ProblemException, ObjectStoreException {
        GcsCredentials credentials = switch (spec.credentials().from()) {
            case AMBIENT -> new GcsCredentials.Ambient();
            case NONE -> new GcsCredentials.None();
            case SECRET -> {
                SecretValues values =
                        named(Optional.ofNullable(spec.credentials().secret()), "credentials.secret");
                yield new GcsCredentials.ServiceAccountFile(
                        files.write("service-account.json", values.bytes("serviceAccountJSON")));
            }
        };
        Optional<String> customerKey = customerKey(Optional.ofNullable(spec.customerKeySecret()));
        var material = new GcsChoices.Material(
                credentials, authority(Optional.ofNullable(spec.certificateAuthority())), customerKey);
        return GcsStore.open(GcsChoices.options(spec, material, addresses(spec.privateNetworks())));
    }

    private static ObjectStore volume(EtcdBackupDestinationSpec spec, KeeperAccess access) {
        return RemoteStore.open(
                new RemoteOptions(
                        access.url(),
                        location(spec),
                        PemTls.trusting(access.certificate()),
                        SharedSecret.parse(access.requestSecret())),
                InstantSource.system());
    }

    private Optional<String> customerKey(Optional<SecretReference> reference) throws ProblemException {
        return reference.isEmpty()
                ? Optional.empty()
                : Optional.of(named(reference, "customerKeySecret").text("key"));
    }

    private SecretValues named(Optional<SecretReference> reference, String field) throws ProblemException {
        SecretReference present = reference.orElseThrow(
                () -> new ProblemException(Reason.BAD_REQUEST, "the destination names no Secret; set " + field));
        return secrets.secret(install.namespace(), present.name());
    }

    private Optional<Path> authority(Optional<CertificateAuthority> authority) throws ProblemException {
        if (authority.isEmpty()) {
            return Optional.empty();
        }
        CertificateAuthority from = authority.get();
        byte[] pem;
        if (from.configMap() != null) {
            pem = secrets.configMap(install.namespace(), from.configMap().name())
                    .bytes(from.configMap().key());
        } else if (from.secret() != null) {
            pem = secrets.secret(install.namespace(), from.secret().name())
                    .bytes(from.secret().key());
        } else {
            pem = Optional.ofNullable(from.pem()).orElse("").getBytes(StandardCharsets.UTF_8);
        }
        return Optional.of(files.write("store-ca.pem", pem));
    }

    private AddressPolicy addresses(PrivateNetworks networks) {
        return new AddressPolicy(
                install.loopback(),
                switch (networks) {
                    case REFUSED -> AddressPolicy.PrivateNetworks.REFUSED;
                    case ALLOWED -> AddressPolicy.PrivateNetworks.ALLOWED;
                },
                install.denied());
    }
}
