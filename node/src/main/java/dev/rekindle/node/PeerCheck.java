package dev.rekindle.node;

import dev.rekindle.node.controlplane.LocalEtcd;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * Checks a certificate of the peer CA as etcd does (client/pkg/transport, {@code listener.go} and {@code listener_tls.go}).
 *
 * @param chain as the client presented it, leaf first
 */
record PeerCheck(List<X509Certificate> chain) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** Applies etcd's flags. It throws if their list of revoked certificates cannot be read. */
    boolean isAllowedBy(LocalEtcd etcd) throws IOException, GeneralSecurityException, InvalidNameException {
        Optional<String> revocations = etcd.path("peer-crl-file");
        if (revocations.isPresent()) {
            try (InputStream in = Files.newInputStream(etcd.root().resolve(revocations.get()))) {
                var revoked = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
                if (chain.stream().anyMatch(one -> revoked.getRevokedCertificate(one.getSerialNumber()) != null)) {
                    return false;
                }
            }
        }
        String commonName = new LdapName(
                        chain.getFirst().getSubjectX500Principal().getName())
                .getRdns().stream()
                        .filter(part -> part.getType().equals("CN"))
                        .map(part -> part.getValue().toString())
                        .reduce("", (_, last) -> last);
        Optional<List<String>> commonNames = values(etcd, "peer-cert-allowed-cn");
        Optional<List<String>> hosts = values(etcd, "peer-cert-allowed-hostname");
        return (commonNames.isEmpty() || commonNames.get().contains(commonName))
                && (hosts.isEmpty() || namesAny(hosts.get()));
    }

    private static Optional<List<String>> values(LocalEtcd etcd, String flag) {
        return etcd.flags().get(flag).map(text -> List.of(text.split(",", -1)));
    }

    /** A member serves its peer URL with this certificate, so it has that host. The CA's clients do not. */
    boolean isOfAny(List<Peer> members) throws CertificateParsingException {
        return namesAny(members.stream().map(peer -> peer.peerEndpoint().host()).toList());
    }

    private boolean namesAny(List<String> hosts) throws CertificateParsingException {
        Collection<List<?>> names =
                Objects.requireNonNullElse(chain.getFirst().getSubjectAlternativeNames(), List.of());
        return names.stream().anyMatch(name -> hosts.stream().anyMatch(host -> matches(name, host)));
    }

    private static boolean matches(List<?> name, String host) {
        String value = String.valueOf(name.get(1));
        try {
            return InetAddress.ofLiteral(host)
                    .equals(name.getFirst().equals(IP_ADDRESS) ? InetAddress.ofLiteral(value) : null);
        } catch (IllegalArgumentException _) {
            String bare = host.replaceFirst("\\.$", "");
            return name.getFirst().equals(DNS_NAME)
                    && (value.equalsIgnoreCase(bare) || value.equalsIgnoreCase(bare.replaceFirst("^[^.]+", "*")));
        }
    }
}
