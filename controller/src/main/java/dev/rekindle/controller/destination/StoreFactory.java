package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.destination.CertificateAuthority;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.destination.GcsDestination;
import dev.rekindle.api.destination.PrivateNetworks;
import dev.rekindle.api.destination.S3Destination;
import dev.rekindle.api.destination.S3Encryption;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.volume.VolumeServers.VolumeServerAccess;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.gcs.GcsConnection;
import dev.rekindle.objectstore.gcs.GcsCredentials;
import dev.rekindle.objectstore.gcs.GcsEncryption;
import dev.rekindle.objectstore.gcs.GcsOptions;
import dev.rekindle.objectstore.gcs.GcsStore;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.remote.RemoteOptions;
import dev.rekindle.objectstore.remote.RemoteStore;
import dev.rekindle.objectstore.remote.SharedSecret;
import dev.rekindle.objectstore.s3.Encryption;
import dev.rekindle.objectstore.s3.S3Connection;
import dev.rekindle.objectstore.s3.S3Connection.EndpointRules;
import dev.rekindle.objectstore.s3.S3Credentials;
import dev.rekindle.objectstore.s3.S3Options;
import dev.rekindle.objectstore.s3.S3Store;
import dev.rekindle.objectstore.s3.S3Writing;
import dev.rekindle.objectstore.s3.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Opens a destination's store, with the Secrets and ConfigMaps that it names in the install namespace. */
final class StoreFactory {
    private final Secrets secrets;
    private final Install install;
    private final PrivateFiles files;

    /** The files must stay open as long as the store. */
    StoreFactory(Secrets secrets, Install install, PrivateFiles files) {
        this.secrets = secrets;
        this.install = install;
        this.files = files;
    }

    /** Opens the store. Throws {@link IllegalArgumentException}, with a message for users, if the spec is invalid. */
    ObjectStore store(EtcdBackupDestination destination) throws ProblemException, ObjectStoreException {
        EtcdBackupDestinationSpec spec = destination.getSpec();
        if (spec.s3() != null) {
            return S3Store.open(S3OptionsMapper.asProbed(s3(spec.s3()), destination));
        }
        if (spec.gcs() != null) {
            return gcs(spec.gcs());
        }
        if (spec.pvc() != null) {
            return volume(
                    spec, VolumeServerAccess.of(destination.getMetadata().getName(), install.namespace(), secrets));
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
        var material = new S3OptionsMapper.S3Secrets(
                s3Credentials(spec), ca(Optional.ofNullable(spec.certificateAuthority())), customerKey(customerKey));
        return S3OptionsMapper.options(spec, material, addresses(spec.privateNetworks()));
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
                        readSecret(Optional.ofNullable(spec.credentials().secret()), "credentials.secret");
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
                        readSecret(Optional.ofNullable(spec.credentials().secret()), "credentials.secret");
                yield new GcsCredentials.ServiceAccountFile(
                        files.write("service-account.json", values.bytes("serviceAccountJSON")));
            }
        };
        Optional<String> customerKey = customerKey(Optional.ofNullable(spec.customerKeySecret()));
        var material = new GcsOptionsMapper.GcsSecrets(
                credentials, ca(Optional.ofNullable(spec.certificateAuthority())), customerKey);
        return GcsStore.open(GcsOptionsMapper.options(spec, material, addresses(spec.privateNetworks())));
    }

    private static ObjectStore volume(EtcdBackupDestinationSpec spec, VolumeServerAccess access) {
        return RemoteStore.open(
                new RemoteOptions(
                        access.url(), location(spec), access.certificate(), SharedSecret.parse(access.requestSecret())),
                InstantSource.system());
    }

    private Optional<String> customerKey(Optional<SecretReference> reference) throws ProblemException {
        return reference.isEmpty()
                ? Optional.empty()
                : Optional.of(readSecret(reference, "customerKeySecret").text("key"));
    }

    private SecretValues readSecret(Optional<SecretReference> reference, String field) throws ProblemException {
        SecretReference present = reference.orElseThrow(
                () -> new ProblemException(Reason.BAD_REQUEST, "the destination names no Secret; set " + field));
        return secrets.secret(install.namespace(), present.name());
    }

    private Optional<Path> ca(Optional<CertificateAuthority> ca) throws ProblemException {
        if (ca.isEmpty()) {
            return Optional.empty();
        }
        CertificateAuthority from = ca.get();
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

    /** Maps a destination's {@code gcs} spec to store options. */
    static final class GcsOptionsMapper {
        private GcsOptionsMapper() {}

        /**
         * Values from Secrets and ConfigMaps.
         *
         * @param caFile PEM file
         * @param customerKey Base64
         */
        record GcsSecrets(GcsCredentials credentials, Optional<Path> caFile, Optional<String> customerKey) {}

        /** Throws {@link IllegalArgumentException}, with a message for users, if the options conflict. */
        static GcsOptions options(GcsDestination spec, GcsSecrets material, AddressPolicy addresses) {
            GcsOptions options = GcsOptions.of(spec.bucket())
                    .withPrefix(spec.prefix() == null ? ObjectPrefix.ROOT : new ObjectPrefix(spec.prefix()))
                    .withAccess(material.credentials(), connection(spec, material, addresses))
                    .withEncryption(encryption(spec, material));
            if (spec.project() != null) {
                options = options.withProject(spec.project());
            }
            return spec.storageClass() == null ? options : options.withStorageClass(spec.storageClass());
        }

        private static GcsConnection connection(GcsDestination spec, GcsSecrets material, AddressPolicy addresses) {
            return new GcsConnection(
                    spec.endpoint() == null ? GcsConnection.GOOGLE.endpoint() : URI.create(spec.endpoint()),
                    material.caFile(),
                    Optional.ofNullable(spec.proxy()).map(URI::create),
                    addresses,
                    GcsConnection.GOOGLE.deadlines());
        }

        private static GcsEncryption encryption(GcsDestination spec, GcsSecrets material) {
            if (spec.kmsKey() != null) {
                return new GcsEncryption.ManagedKey(spec.kmsKey());
            }
            return material.customerKey()
                    .<GcsEncryption>map(GcsEncryption.CustomerKey::new)
                    .orElseGet(GcsEncryption.BucketDefault::new);
        }
    }

    /** Maps a destination's {@code s3} spec to store options. */
    static final class S3OptionsMapper {
        private S3OptionsMapper() {}

        /**
         * Values from Secrets and ConfigMaps.
         *
         * @param caFile PEM file
         * @param customerKey Base64
         */
        record S3Secrets(S3Credentials credentials, Optional<Path> caFile, Optional<String> customerKey) {}

        /** Throws {@link IllegalArgumentException}, with a message for users, if the options conflict. */
        static S3Options options(S3Destination spec, S3Secrets material, AddressPolicy addresses) {
            return S3Options.of(spec.bucket(), connection(spec, material, addresses))
                    .withPrefix(spec.prefix() == null ? ObjectPrefix.ROOT : new ObjectPrefix(spec.prefix()))
                    .withCredentials(material.credentials())
                    .withWriting(writing(spec, material));
        }

        /**
         * Turns off checksums that the last probe found unsupported. The write condition is always sent, since a store may
         * honour it for some objects.
         */
        static S3Options asProbed(S3Options options, EtcdBackupDestination destination) {
            return lacksChecksums(destination)
                    ? options.withWriting(options.writing().withChecksums(S3Writing.Checksums.COMPATIBLE))
                    : options;
        }

        static boolean lacksChecksums(EtcdBackupDestination destination) {
            return DestinationStatusTransitions.currentFindings(destination)
                    .anyMatch(finding -> finding.check().equals("Checksum")
                            && finding.verdict() == EtcdBackupDestinationStatus.Verdict.WARNING);
        }

        private static S3Connection connection(S3Destination spec, S3Secrets material, AddressPolicy addresses) {
            Optional<URI> endpoint = Optional.ofNullable(spec.endpoint()).map(URI::create);
            S3Connection.Addressing defaultAddressing =
                    endpoint.isPresent() ? S3Connection.Addressing.PATH : S3Connection.Addressing.VIRTUAL_HOST;
            return new S3Connection(
                    spec.region(),
                    endpoint,
                    spec.addressing() == null
                            ? defaultAddressing
                            : switch (spec.addressing()) {
                                case VIRTUAL_HOST -> S3Connection.Addressing.VIRTUAL_HOST;
                                case PATH -> S3Connection.Addressing.PATH;
                            },
                    material.caFile(),
                    Optional.ofNullable(spec.proxy()).map(URI::create),
                    rules(spec, addresses));
        }

        private static EndpointRules rules(S3Destination spec, AddressPolicy addresses) {
            return new EndpointRules(
                    addresses,
                    switch (spec.plainHttp()) {
                        case REFUSED -> S3Connection.PlainHttp.REFUSED;
                        case ALLOWED -> S3Connection.PlainHttp.ALLOWED;
                    },
                    switch (spec.machineCredentials()) {
                        case WITHHELD -> S3Connection.MachineCredentials.WITHHELD;
                        case SENT -> S3Connection.MachineCredentials.SENT;
                    });
        }

        private static S3Writing writing(S3Destination spec, S3Secrets material) {
            return new S3Writing(
                    encryption(Optional.ofNullable(spec.encryption()), material.customerKey()),
                    Optional.ofNullable(spec.storageClass()),
                    Optional.ofNullable(spec.objectLock())
                            .map(lock -> new S3Writing.Retention(
                                    switch (lock.mode()) {
                                        case GOVERNANCE -> S3Writing.Retention.Mode.GOVERNANCE;
                                        case COMPLIANCE -> S3Writing.Retention.Mode.COMPLIANCE;
                                    },
                                    Duration.ofDays(lock.days()))),
                    switch (spec.checksums()) {
                        case STRICT -> S3Writing.Checksums.AUTO;
                        case COMPATIBLE -> S3Writing.Checksums.COMPATIBLE;
                    },
                    switch (spec.createOnly()) {
                        case NATIVE -> S3Writing.CreateOnly.AUTO;
                        case HEAD_GUARD -> S3Writing.CreateOnly.HEAD_GUARD;
                    });
        }

        private static Encryption encryption(Optional<S3Encryption> spec, Optional<String> customerKey) {
            if (spec.isEmpty()) {
                return new Encryption.BucketDefault();
            }
            return switch (spec.get().mode()) {
                case STORE_KEY -> new Encryption.StoreKey();
                case KMS_KEY ->
                    new Encryption.KmsKey(
                            Optional.ofNullable(spec.get().kmsKeyId()),
                            bucketKey(Optional.ofNullable(spec.get().bucketKey())));
                case CUSTOMER_KEY ->
                    new Encryption.CustomerKey(new Secret(customerKey.orElseThrow(() ->
                            new IllegalArgumentException("encryption.mode CustomerKey needs customerKeySecret"))));
            };
        }

        private static Encryption.BucketKey bucketKey(Optional<S3Encryption.BucketKey> chosen) {
            return chosen.map(key -> switch (key) {
                        case ENABLED -> Encryption.BucketKey.ON;
                        case DISABLED -> Encryption.BucketKey.OFF;
                    })
                    .orElse(Encryption.BucketKey.BUCKET_DEFAULT);
        }
    }
}
