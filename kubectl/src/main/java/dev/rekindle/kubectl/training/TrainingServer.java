package dev.rekindle.kubectl.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.net.ssl.SSLSocket;

/** Gives one answer to every request, on loopback. It uses mutual TLS and HTTP/2, so a client loads their classes. */
public final class TrainingServer implements AutoCloseable {
    private static final int PREFACE_BYTES = 24;
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final byte STATUS_200 = (byte) 0x88;

    private final TrainingIdentity identity;
    private final ServerSocket listener;
    private final String answer;

    /** Starts a server with a new RSA or EC key. The answer must fit into one frame of 16 KB. */
    public TrainingServer(String keyAlgorithm, String answer) throws GeneralSecurityException, IOException {
        this.identity = TrainingIdentity.create(keyAlgorithm);
        this.listener =
                identity.context().getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.answer = answer;
        Thread.ofPlatform().daemon().start(this::serveNext);
    }

    /** Returns the text of a kubeconfig for this server. */
    public String kubeconfig() throws GeneralSecurityException {
        return """
                current-context: training
                contexts:
                - {name: training, context: {cluster: training, user: training}}
                clusters:
                - {name: training, cluster: {server: "https://localhost:%1$s", certificate-authority-data: %2$s}}
                users:
                - {name: training, user: {client-certificate-data: %2$s, client-key-data: %3$s}}
                """.formatted(
                        listener.getLocalPort(),
                        data("CERTIFICATE", identity.certificate().getEncoded()),
                        data("PRIVATE KEY", identity.key().getEncoded()));
    }

    private static String data(String type, byte[] der) {
        String pem = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(type, Base64.getEncoder().encodeToString(der));
        return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
    }

    private void serveNext() {
        try (var socket = (SSLSocket) listener.accept()) {
            Thread.ofPlatform().daemon().start(this::serveNext);
            socket.setTcpNoDelay(true);
            socket.setNeedClientAuth(true);
            socket.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
            serve(new DataInputStream(socket.getInputStream()), socket.getOutputStream());
        } catch (IOException _) {
            // The client or the listener has closed.
        }
    }

    private void serve(DataInputStream in, OutputStream out) throws IOException {
        in.skipNBytes(PREFACE_BYTES);
        out.write(frame(SETTINGS, 0, 0, new byte[0]));
        while (!listener.isClosed()) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == HEADERS) {
                out.write(frame(HEADERS, END_HEADERS, stream, new byte[] {STATUS_200}));
                out.write(frame(DATA, END_STREAM, stream, answer.getBytes(UTF_8)));
            }
        }
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(FRAME_HEADER_BYTES + payload.length)
                .putInt((payload.length << 8) | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
