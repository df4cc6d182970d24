/** Fault injection between client and server, for HTTP ({@link FaultServer}) and TCP ({@link TcpFaultProxy}). */
@NullMarked
package dev.rekindle.testing.fault;

import org.jspecify.annotations.NullMarked;
