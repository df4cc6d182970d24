package dev.rekindle.objectstore;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Downloads with a ticket using only the JDK, like the init container. */
final class TicketDownloader {
    private TicketDownloader() {}

    static byte[] get(ReadTicket ticket, Optional<SSLContext> trust) throws IOException, InterruptedException {
        if ("file".equals(ticket.url().getScheme())) {
            return Files.readAllBytes(Path.of(ticket.url()));
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(ticket.url());
        ticket.headers().forEach(request::setHeader);
        HttpClient.Builder builder = HttpClient.newBuilder();
        trust.ifPresent(builder::sslContext);
        try (HttpClient client = builder.build()) {
            HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return response.body();
        }
    }
}
