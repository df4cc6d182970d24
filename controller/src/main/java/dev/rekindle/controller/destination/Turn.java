package dev.rekindle.controller.destination;

/** A permit to call a destination's store. Closing releases it. */
public interface Turn extends AutoCloseable {
    @Override
    void close();
}
