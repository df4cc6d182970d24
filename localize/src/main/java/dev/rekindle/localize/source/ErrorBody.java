package dev.rekindle.localize.source;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads only the start of an error response, to extract a code such as {@code <Code>ExpiredToken</Code>}. Nothing else
 * is reported, because some stores quote the request.
 */
final class ErrorBody implements BodySubscriber<Void> {
    private static final Pattern CODE = Pattern.compile("<Code>([A-Za-z]{1,64})</Code>");

    private final ByteBuffer head;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private Flow.@Nullable Subscription subscription;

    /** Receives at most {@code limit} bytes; 0 cancels the response at once. */
    ErrorBody(int limit) {
        this.head = ByteBuffer.allocate(limit);
    }

    @Override
    public CompletionStage<Void> getBody() {
        return done;
    }

    @Override
    public synchronized void onSubscribe(Flow.Subscription newSubscription) {
        subscription = newSubscription;
        requestMore(newSubscription);
    }

    @Override
    public synchronized void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            while (buffer.hasRemaining() && head.hasRemaining()) {
                head.put(buffer.get());
            }
        }
        if (subscription != null) {
            requestMore(subscription);
        }
    }

    private void requestMore(Flow.Subscription current) {
        if (head.hasRemaining()) {
            current.request(1);
        } else {
            current.cancel();
            done.complete(null);
        }
    }

    @Override
    public void onError(Throwable cause) {
        // Status and headers have arrived, which is enough.
        done.complete(null);
    }

    @Override
    public void onComplete() {
        done.complete(null);
    }

    /** Returns the error code, if any. */
    synchronized Optional<String> code() {
        Matcher matcher = CODE.matcher(new String(head.array(), 0, head.position(), StandardCharsets.UTF_8));
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
