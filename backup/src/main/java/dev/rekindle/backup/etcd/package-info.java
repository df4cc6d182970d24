/**
 * A small client for etcd's v3 API, with one {@link dev.rekindle.backup.etcd.EtcdConnection} per endpoint, a deadline
 * on every call and actionable errors. It uses grpc-java and jetcd's stubs for {@code rpc.proto}.
 */
@NullMarked
package dev.rekindle.backup.etcd;

import org.jspecify.annotations.NullMarked;
