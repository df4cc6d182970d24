package dev.rekindle.backup.member;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Calls several members concurrently. Each call has its own deadline. */
final class InParallel {
    private InParallel() {}

    /** Returns the results in input order. An interrupt is forwarded to every call and shows in its result. */
    static <Q, A> Map<Q, A> map(Collection<Q> questions, Function<Q, A> ask) {
        var answers = new LinkedHashMap<Q, A>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var futures = new LinkedHashMap<Q, Future<A>>();
            questions.forEach(question -> futures.put(question, threads.submit(() -> ask.apply(question))));
            boolean interrupted = false;
            for (Map.Entry<Q, Future<A>> entry : futures.entrySet()) {
                while (true) {
                    try {
                        answers.put(entry.getKey(), entry.getValue().get());
                        break;
                    } catch (InterruptedException e) {
                        interrupted = true;
                        threads.shutdownNow();
                    } catch (ExecutionException e) {
                        throw new IllegalStateException("a call to a member failed unexpectedly", e.getCause());
                    }
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return answers;
    }
}
