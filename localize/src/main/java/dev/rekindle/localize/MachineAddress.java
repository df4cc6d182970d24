package dev.rekindle.localize;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds this machine's address as etcd does: the first address of the default route's interface. */
final class MachineAddress {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String DEFAULT_ROUTE = "00000000";

    private MachineAddress() {}

    /** Returns the address, or empty if there is no default route. */
    static Optional<String> find() {
        try {
            for (String line : Files.readAllLines(ROUTES)) {
                String[] fields = line.split("\\s+", -1);
                if (fields.length > 2 && fields[1].equals(DEFAULT_ROUTE)) {
                    return of(fields[0]);
                }
            }
        } catch (IOException _) {
            // etcd finds none either in this case, and keeps its default.
        }
        return Optional.empty();
    }

    private static Optional<String> of(String name) throws IOException {
        NetworkInterface found = NetworkInterface.getByName(name);
        return found == null
                ? Optional.empty()
                : found.inetAddresses()
                        .filter(Inet4Address.class::isInstance)
                        .map(InetAddress::getHostAddress)
                        .findFirst();
    }
}
