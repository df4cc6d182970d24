package dev.rekindle.controller.restore.target;

/** The scheme ({@code http} or {@code https}) and pod port on which a member serves clients. */
public record ClientPort(String scheme, int port) {
    /** etcd's default. */
    public static final ClientPort USUAL = new ClientPort("http", 2379);
}
