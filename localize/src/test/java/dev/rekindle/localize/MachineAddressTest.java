package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineAddressTest {
@Test
void findsIpv4AddressOfThisMachineOrNone() throws IOException {
List<String> own = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).filter(Inet4Address.class::isInstance).map(InetAddress::getHostAddress).toList();

// A machine may have no default route.
assertThat(MachineAddress.find().stream()).isSubsetOf(own).doesNotContain("127.0.0.1");
}
}
