package dev.rekindle.testing.store;

import java.net.URI;

/** Like {@link SharedS3Server}, for a {@link GcsServer}. */
record SharedGcsServer(GcsServer real) implements GcsServer {

    @Override
    public URI endpoint() {
        return real.endpoint();
    }

    @Override
    public String log() {
        return real.log();
    }

    @Override
    public GcsRequests requests() {
        return real.requests();
    }

    @Override
    public String toString() {
        return real.toString();
    }
}
