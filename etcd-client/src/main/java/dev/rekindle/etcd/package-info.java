/**
 * A small client for etcd's v3 API, with one {@link dev.rekindle.etcd.EtcdConnection} per endpoint, a deadline
 * on every call and actionable errors. It uses grpc-java and jetcd (docs/decisions/0002).
 */
@NullMarked
package dev.rekindle.etcd;

import org.jspecify.annotations.NullMarked;
