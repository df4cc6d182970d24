package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A watch of all keys. It ends at its first failure, because jetcd skips revisions when it reconnects. */
public final class EtcdWatch implements AutoCloseable {
    static final ByteSequence ZERO = ByteSequence.from(new byte[1]);

    /** The end of gRPC's own message. */
    private static final String TOO_LARGE = "exceeds maximum size";

    /** An event counts as at least this many bytes, because its objects take more heap than its encoding. */
    private static final int MIN_EVENT_BYTES = 128;

    /** All watches share one thread, so the heap holds one decoded response at a time. */
    private static final Executor DECODER = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("etcd-watch").daemon().factory());

    /** An event, with the value of the row that etcd wrote for it. */
    public record Row(long revision, boolean deletion, long lease, ByteString bytes) {}

    /** Receives the responses. It must not block. */
    public interface Listener {
        /** Receives whole revisions, or no rows when etcd has created the watch. */
        void received(List<Row> rows);

        /** Receives the failure, after which nothing follows. */
        void failed(EtcdException failure);
    }

    private final AtomicBoolean ended = new AtomicBoolean();
    private final Client client;

    EtcdWatch(GrpcCalls calls, long revision, int maxBytes, Listener listener) throws EtcdException {
        Channel channel = calls.authenticated();
        client = JetcdCalls.client(new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel unused) {
                // An expired deadline keeps jetcd's reconnect from reaching etcd.
                CallOptions once = ended.get() ? options.withDeadlineAfter(Duration.ZERO) : options;
                return channel.newCall(
                        method.toBuilder()
                                .setResponseMarshaller(new Bounded<>(method.getResponseMarshaller(), maxBytes))
                                .build(),
                        once.withExecutor(DECODER).withMaxInboundMessageSize(maxBytes));
            }
        });
        Consumer<Throwable> fail = failure -> {
            if (!ended.getAndSet(true)) {
                listener.failed(
                        failure instanceof CompactedException
                                ? new EtcdException(
                                        EtcdException.Kind.COMPACTED,
                                        calls.endpoint(),
                                        "a compaction cancelled the watch")
                                : calls.explain("watch all keys", withStatus(failure)));
            }
        };
        client.getWatchClient()
                .watch(
                        ZERO,
                        WatchOption.builder()
                                .withRange(ZERO)
                                .withRevision(revision)
                                .withRequireLeader(true)
                                .withCreateNotify(true)
                                .build(),
                        Watch.listener(
                                response -> {
                                    if (!ended.get()) {
                                        listener.received(response.getEvents().stream()
                                                .map(EtcdWatch::row)
                                                .toList());
                                    }
                                },
                                fail,
                                () -> fail.accept(new IOException("etcd ended the stream"))));
    }

    /** Returns whether a watch failed because a response was over its limit. */
    public static boolean isOversized(EtcdException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(TOO_LARGE));
    }

    /** Restores the text of a status, of which jetcd keeps only message and cause. */
    private static Throwable withStatus(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        return Status.UNKNOWN
                .withDescription(text.substring(Math.max(0, text.indexOf("etcdserver:"))))
                .withCause(failure)
                .asException();
    }

    private static Row row(WatchEvent event) {
        var changed = event.getKeyValue();
        boolean deletion = event.getEventType() == WatchEvent.EventType.DELETE;
        var row = KeyValue.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(changed.getKey().getBytes()));
        if (!deletion) {
            row.setCreateRevision(changed.getCreateRevision())
                    .setModRevision(changed.getModRevision())
                    .setVersion(changed.getVersion())
                    .setValue(UnsafeByteOperations.unsafeWrap(changed.getValue().getBytes()))
                    .setLease(changed.getLease());
        }
        return new Row(
                changed.getModRevision(), deletion, row.getLease(), row.build().toByteString());
    }

    @Override
    public void close() {
        ended.set(true);
        client.close();
    }

    /** Refuses a response of so many small fields that their objects would exhaust the heap. */
    private record Bounded<A>(MethodDescriptor.Marshaller<A> plain, int maxBytes)
            implements MethodDescriptor.Marshaller<A> {
        @Override
        public InputStream stream(A value) {
            return plain.stream(value);
        }

        @Override
        @SuppressWarnings("unchecked") // The client makes no other call.
        public A parse(InputStream stream) {
            try {
                byte[] bytes = stream.readNBytes(stream.available());
                var fields = CodedInputStream.newInstance(bytes);
                for (int left = maxBytes / MIN_EVENT_BYTES; !fields.isAtEnd(); left--) {
                    if (left == 0) {
                        throw new IOException("the response " + TOO_LARGE);
                    }
                    fields.skipField(fields.readTag());
                }
                return (A)
                        DiscardUnknownFieldsParser.wrap(WatchResponse.parser()).parseFrom(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
