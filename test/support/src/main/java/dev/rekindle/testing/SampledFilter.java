package dev.rekindle.testing;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Implements {@link Sampled}. A method that is left out is in no report, so it counts neither as passed nor as skipped. */
public final class SampledFilter implements PostDiscoveryFilter {
    /** Turns the filter on. Without it, a method that somebody asks for by name might not run. */
    private static final String PROPERTY = "tests.sample.methods";

    private final @Nullable String share;

    public SampledFilter() {
        this(Boolean.getBoolean(PROPERTY) ? System.getProperty(Sample.PROPERTY) : null);
    }

    SampledFilter(@Nullable String share) {
        this.share = share;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (share == null || !(test.getSource().orElse(null) instanceof MethodSource source)) {
            return FilterResult.included("not sampled");
        }
        int step = step(source.getJavaMethod(), source.getJavaClass());
        // The class's name spreads classes with few methods over the commits.
        int series = source.getClassName().hashCode() % step - position(source, step);
        return FilterResult.includedIf(Sample.of(share, step, series).first() == 0);
    }

    /** Numbers the methods of a class that share a step, so that each commit gets an equal part of them. */
    private static int position(MethodSource source, int step) {
        Class<?> type = source.getJavaClass();
        List<String> names =
                AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN).stream()
                        .filter(method -> step(method, type) == step)
                        .map(Method::getName)
                        .sorted()
                        .toList();
        return names.indexOf(source.getMethodName());
    }

    private static int step(Method method, Class<?> type) {
        Optional<Sampled> sampled = AnnotationSupport.findAnnotation(method, Sampled.class);
        for (Class<?> at = type; at != null && sampled.isEmpty(); at = at.getEnclosingClass()) {
            sampled = AnnotationSupport.findAnnotation(at, Sampled.class);
        }
        return sampled.map(Sampled::oneIn).orElse(1);
    }
}
