package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** A watch of all keys. It ends at its first failure, and reads no further while its listener blocks. */
public final class EtcdWatch implements AutoCloseable {
    static final ByteSequence ZERO = ByteSequence.from(new byte[1]);

    /** The end of gRPC's own message. */
    private static final String TOO_LARGE = "exceeds maximum size";

    /** Makes a member without a leader end the watch. */
    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    // jetcd's rpc.proto lacks the field "fragment" of WatchCreateRequest and WatchResponse.
    private static final int REQUEST_FRAGMENT = 8;
    private static final int RESPONSE_FRAGMENT = 7;

    private static final Parser<Event> EVENT = DiscardUnknownFieldsParser.wrap(Event.parser());
    private static final Executor THREADS = Executors.newVirtualThreadPerTaskExecutor();

    /** Decoding copies a value several times, so watches take turns. */
    private static final Object DECODING = new Object();

    /** An event, with the value of the row that etcd wrote for it. */
    public record Row(long revision, boolean deletion, long lease, ByteString bytes) {}

    /** Receives the responses, one call at a time. */
    public interface Listener {
        /** Makes room for a row of the next revision, and may block until there is some. An exception ends the watch. */
        void reserve(Row row) throws IOException;

        /** Receives one whole revision, or no rows when etcd has created the watch. */
        void received(List<Row> rows);

        /** Receives the failure, after which nothing follows. */
        void failed(EtcdException failure);
    }

    private final GrpcCalls calls;
    private final Listener listener;
    private final ClientCall<WatchRequest, WatchResponse> call;
    private List<Row> rows = new ArrayList<>();
    private boolean isFragment;

    EtcdWatch(GrpcCalls calls, long revision, int maxBytes, boolean fragments, Listener listener) throws EtcdException {
        this.calls = calls;
        this.listener = listener;
        var method = WatchGrpc.getWatchMethod();
        call = calls.authenticated()
                .newCall(
                        method.toBuilder().setResponseMarshaller(new Reader()).build(),
                        CallOptions.DEFAULT.withExecutor(THREADS).withMaxInboundMessageSize(maxBytes));
        var headers = new Metadata();
        headers.put(REQUIRE_LEADER, "true");
        call.start(new Responses(), headers);
        ByteString all = ByteString.copyFrom(ZERO.getBytes());
        var fragment =
                UnknownFieldSet.Field.newBuilder().addVarint(fragments ? 1 : 0).build();
        call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setStartRevision(revision)
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .addField(REQUEST_FRAGMENT, fragment)
                                .build()))
                .build());
        call.request(1);
    }

    /** Returns whether a watch failed because a response was over its limit. */
    public static boolean isOversized(EtcdException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(TOO_LARGE));
    }

    private static Row readRow(CodedInputStream in) throws IOException {
        synchronized (DECODING) {
            Event event = in.readMessage(EVENT, ExtensionRegistryLite.getEmptyRegistry());
            KeyValue changed = event.getKv();
            boolean deletion = event.getType() == Event.EventType.DELETE;
            KeyValue row =
                    deletion ? KeyValue.newBuilder().setKey(changed.getKey()).build() : changed;
            return new Row(changed.getModRevision(), deletion, row.getLease(), row.toByteString());
        }
    }

    private void add(Row row) throws IOException {
        if (!rows.isEmpty() && rows.getLast().revision() != row.revision()) {
            passOn();
        }
        listener.reserve(row);
        rows.add(row);
    }

    private void passOn() {
        listener.received(rows);
        rows = new ArrayList<>();
    }

    @Override
    public void close() {
        call.cancel("the watch is closed", null);
    }

    /** Passes the events on while it reads them, because those of a whole response could exhaust the heap. */
    private final class Reader implements MethodDescriptor.Marshaller<WatchResponse> {
        @Override
        public InputStream stream(WatchResponse response) {
            return response.toByteString().newInput();
        }

        @Override
        public WatchResponse parse(InputStream stream) {
            var in = CodedInputStream.newInstance(stream);
            var rest = WatchResponse.newBuilder();
            isFragment = false;
            try {
                for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                    switch (WireFormat.getTagFieldNumber(tag)) {
                        case WatchResponse.EVENTS_FIELD_NUMBER -> add(readRow(in));
                        case RESPONSE_FRAGMENT -> isFragment = in.readBool();
                        case WatchResponse.CANCELED_FIELD_NUMBER -> rest.setCanceled(in.readBool());
                        case WatchResponse.CANCEL_REASON_FIELD_NUMBER -> rest.setCancelReason(in.readString());
                        case WatchResponse.COMPACT_REVISION_FIELD_NUMBER -> rest.setCompactRevision(in.readInt64());
                        default -> in.skipField(tag);
                    }
                }
                return rest.build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final class Responses extends ClientCall.Listener<WatchResponse> {
        private boolean cancelled;

        @Override
        public void onMessage(WatchResponse response) {
            cancelled = response.getCanceled() || response.getCompactRevision() != 0;
            if (response.getCompactRevision() != 0) {
                listener.failed(new EtcdException(
                        EtcdException.Kind.COMPACTED, calls.endpoint(), "a compaction cancelled the watch"));
            } else if (cancelled) {
                String reason = response.getCancelReason();
                fail(Status.UNKNOWN.withDescription(reason.substring(Math.max(0, reason.indexOf("etcdserver:")))));
            } else {
                // A fragment can end in the middle of a revision.
                if (!isFragment) {
                    passOn();
                }
                call.request(1);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!cancelled) {
                fail(status.isOk() ? Status.UNKNOWN.withDescription("etcd ended the stream") : status);
            }
        }

        private void fail(Status status) {
            listener.failed(calls.explain("watch all keys", status.asException()));
        }
    }
}
