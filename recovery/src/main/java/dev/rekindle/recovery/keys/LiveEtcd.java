package dev.rekindle.recovery.keys;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdException.Kind;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.etcd.RangeResult;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The chosen keys in the living etcd, through whichever endpoint answers. Needs no right beyond these keys. Not thread-safe. */
public final class LiveEtcd implements AutoCloseable {
    private static final Set<Kind> TRANSIENT =
            Set.of(Kind.UNREACHABLE, Kind.TIMEOUT, Kind.NO_LEADER, Kind.LEARNER, Kind.BUSY);
    private static final int MAX_ROUNDS = 4;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_PAGE_KEYS = 500;

    private final List<Endpoint> endpoints;
    private final ConnectionOptions options;
    private final List<KeyRange> ranges;
    private @Nullable EtcdConnection connection;
    private int current;
    private long clusterId;
    private long revision;

    /** Sends nothing yet. */
    public LiveEtcd(List<Endpoint> endpoints, ConnectionOptions options, List<KeyRange> ranges) {
        this.endpoints = endpoints;
        this.options = options.withGuard(new ConnectionOptions.Guard(
                options.guard().addresses(), options.guard().serverNames(), MAX_RESPONSE_BYTES));
        this.ranges = ranges;
    }

    /** A request that is safe to repeat. */
    interface Request<A> {
        A send(EtcdConnection connection) throws EtcdException;
    }

    interface EntryVisitor {
        void visit(KvEntry entry) throws IOException, CommandFailedException;
    }

    /** Fails if the keys cannot be read or are too many, which is worth knowing before a download. */
    public void check() throws EtcdException, CommandFailedException, InterruptedException {
        long keys = 0;
        try {
            for (KeyRange range : KeyRange.disjoint(ranges)) {
                keys += send(etcd -> etcd.kv().range(range.query().countOnly())).count();
            }
        } catch (EtcdException e) {
            if (e.kind() == Kind.DENIED) {
                throw denied(e);
            }
            throw e;
        }
        KeyTarget.requireWithinLimit(keys, 0);
    }

    static CommandFailedException denied(EtcdException refusal) {
        return ErrorReports.of(refusal)
                .withNext("use an etcd user who may read and write all the chosen keys")
                .asException();
    }

    List<KeyRange> ranges() {
        return ranges;
    }

    /** Returns the endpoint in use. */
    public Endpoint endpoint() {
        return endpoints.get(current);
    }

    /** Visits a range in key order. All pages of all ranges are of one revision, unless that is compacted meanwhile. */
    void forEach(KeyRange range, EntryVisitor visitor)
            throws IOException, CommandFailedException, InterruptedException {
        RangeQuery rest = range.query().limit(1);
        for (boolean more = true; more; ) {
            RangeResult page = page(rest);
            int largest = 1;
            for (KvEntry entry : page.entries()) {
                visitor.visit(entry);
                largest = Math.max(largest, entry.key().size() + entry.value().size());
            }
            more = page.more();
            if (more) {
                // etcd limits a page by keys, not by bytes.
                rest = rest.from(page.entries().getLast().key().concat(ByteString.copyFrom(new byte[1])))
                        .limit(Math.clamp(
                                PAGE_BYTES / largest,
                                1,
                                Math.min(MAX_PAGE_KEYS, 4 * page.entries().size())));
            }
        }
    }

    private RangeResult page(RangeQuery query) throws EtcdException, InterruptedException {
        try {
            RangeResult page = send(etcd -> etcd.kv().range(query.at(revision)));
            revision = revision == 0 ? page.revision() : revision;
            return page;
        } catch (EtcdException e) {
            if (e.kind() == Kind.COMPACTED && revision != 0) {
                // Earlier pages remain usable, because each write checks its own key.
                revision = 0;
                return page(query);
            }
            if (e.isTooLarge() && query.limit() > 1) {
                return page(query.limit(1));
            }
            throw e;
        }
    }

    /** Tries each endpoint in turn: once at first, and repeatedly after the cluster has answered. */
    <A> A send(Request<A> request) throws EtcdException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send(connect());
            } catch (EtcdException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (!TRANSIENT.contains(e.kind())
                        || e.isTooLarge()
                        || attempt >= endpoints.size() * (clusterId == 0 ? 1 : MAX_ROUNDS)) {
                    throw e;
                }
            }
            close();
            current = (current + 1) % endpoints.size();
            if (attempt % endpoints.size() == 0) {
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    private EtcdConnection connect() throws EtcdException {
        if (connection != null) {
            return connection;
        }
        EtcdConnection opened = EtcdConnection.open(endpoint(), options);
        try {
            long found = opened.kv().clusterId(ranges.getFirst().start());
            if (clusterId != 0 && found != clusterId) {
                throw EtcdException.foreignCluster(endpoint(), found, clusterId);
            }
            clusterId = found;
        } catch (EtcdException e) {
            opened.close();
            throw e;
        }
        connection = opened;
        return opened;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
