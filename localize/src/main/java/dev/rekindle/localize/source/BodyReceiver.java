package dev.rekindle.localize.source;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a response body to a sink and tracks when the last byte arrived. Once abandoned it never uses the sink again,
 * so the next attempt can fill the sink's buffer.
 */
final class BodyReceiver implements BodySubscriber<Void> {
    private final ByteSink sink;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private Flow.@Nullable Subscription subscription;
    private boolean abandoned;
    private boolean delivering;
    private long lastByte = System.nanoTime();

    BodyReceiver(ByteSink sink) {
        this.sink = sink;
    }

    @Override
    public CompletionStage<Void> getBody() {
        return done;
    }

    @Override
    public synchronized void onSubscribe(Flow.Subscription newSubscription) {
        subscription = newSubscription;
        if (abandoned) {
            newSubscription.cancel();
        } else {
            newSubscription.request(1);
        }
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        if (!startDelivery()) {
            return;
        }
        try {
            for (ByteBuffer buffer : buffers) {
                sink.accept(buffer);
            }
            endDelivery();
        } catch (TransientDownloadException | RuntimeException e) {
            fail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(e);
        }
    }

    private synchronized boolean startDelivery() {
        if (abandoned) {
            return false;
        }
        delivering = true;
        return true;
    }

    private synchronized void endDelivery() {
        delivering = false;
        lastByte = System.nanoTime();
        notifyAll();
        if (!abandoned && subscription != null) {
            subscription.request(1);
        }
    }

    private synchronized void fail(Throwable cause) {
        delivering = false;
        abandoned = true;
        notifyAll();
        if (subscription != null) {
            subscription.cancel();
        }
        done.completeExceptionally(cause);
    }

    @Override
    public void onError(Throwable cause) {
        done.completeExceptionally(cause);
    }

    @Override
    public void onComplete() {
        done.complete(null);
    }

    /** Returns the nanoseconds since the last byte, or 0 while the sink is busy. */
    synchronized long idleNanos() {
        return delivering ? 0 : System.nanoTime() - lastByte;
    }

    /** Stops delivery. After this returns, the sink is no longer used. */
    synchronized void abandon() throws InterruptedException {
        abandoned = true;
        if (subscription != null) {
            subscription.cancel();
        }
        while (delivering) {
            wait();
        }
    }
}
