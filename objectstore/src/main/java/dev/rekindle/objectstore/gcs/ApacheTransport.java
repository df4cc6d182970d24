package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.routing.RoutingSupport;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** Google's HTTP client on top of Apache's. */
final class ApacheTransport extends HttpTransport {
    private final CloseableHttpClient client;

    ApacheTransport(CloseableHttpClient client) {
        this.client = client;
    }

    @Override
    public boolean supportsMethod(String method) {
        return true;
    }

    @Override
    protected LowLevelHttpRequest buildRequest(String method, String url) {
        return new ApacheRequest(client, new HttpUriRequestBase(method, URI.create(url)));
    }

    @Override
    public void shutdown() {
        client.close(CloseMode.IMMEDIATE);
    }

    /** A request of Google's HTTP client, sent by Apache's. */
    static final class ApacheRequest extends LowLevelHttpRequest {
        private final CloseableHttpClient client;
        private final HttpUriRequestBase request;
        private final RequestConfig.Builder config = RequestConfig.custom();

        ApacheRequest(CloseableHttpClient client, HttpUriRequestBase request) {
            this.client = client;
            this.request = request;
        }

        @Override
        public void addHeader(String name, String value) {
            request.addHeader(name, value);
        }

        /** Sets the pool and read timeouts. The connect timeout is set on the client. */
        @Override
        public void setTimeout(int connectMillis, int readMillis) {
            config.setConnectionRequestTimeout(Timeout.ofMilliseconds(connectMillis))
                    .setResponseTimeout(Timeout.ofMilliseconds(readMillis));
        }

        @Override
        public LowLevelHttpResponse execute() throws IOException {
            var content = getStreamingContent();
            if (content != null) {
                request.setEntity(new EntityTemplate(
                        getContentLength(),
                        ContentType.parseLenient(getContentType()),
                        getContentEncoding(),
                        content::writeTo));
            }
            request.setConfig(config.build());
            try {
                HttpHost target = RoutingSupport.determineHost(request);
                return new ApacheResponse(request, client.executeOpen(target, request, null));
            } catch (HttpException e) {
                throw new ClientProtocolException(e);
            }
        }
    }

    /**
     * A response for Google's HTTP client. A fully read response returns its connection to the pool. Closing it early
     * aborts the connection; by default both clients would drain the body.
     */
    static final class ApacheResponse extends LowLevelHttpResponse {
        private final HttpUriRequestBase request;
        private final ClassicHttpResponse response;
        private final Header[] headers;
        private final @Nullable HttpEntity entity;

        ApacheResponse(HttpUriRequestBase request, ClassicHttpResponse response) {
            this.request = request;
            this.response = response;
            this.headers = response.getHeaders();
            this.entity = response.getEntity();
        }

        @Override
        public @Nullable InputStream getContent() throws IOException {
            HttpEntity body = entity;
            return body == null ? null : new Body(body.getContent(), body.getContentLength());
        }

        @Override
        public @Nullable String getContentEncoding() {
            return entity == null ? null : entity.getContentEncoding();
        }

        @Override
        public long getContentLength() {
            return entity == null ? -1 : entity.getContentLength();
        }

        @Override
        public @Nullable String getContentType() {
            return entity == null ? null : entity.getContentType();
        }

        @Override
        public String getStatusLine() {
            return new StatusLine(response).toString();
        }

        @Override
        public int getStatusCode() {
            return response.getCode();
        }

        @Override
        public @Nullable String getReasonPhrase() {
            return response.getReasonPhrase();
        }

        @Override
        public int getHeaderCount() {
            return headers.length;
        }

        @Override
        public String getHeaderName(int index) {
            return headers[index].getName();
        }

        @Override
        public String getHeaderValue(int index) {
            return headers[index].getValue();
        }

        @Override
        public void disconnect() throws IOException {
            if (entity == null) {
                response.close();
            }
        }

        /** Tracks whether the body was fully read. */
        private final class Body extends FilterInputStream {
            private final long length;
            private long taken;
            private boolean ended;

            Body(InputStream bytes, long length) {
                super(bytes);
                this.length = length;
            }

            @Override
            public int read() throws IOException {
                int read = super.read();
                count(read < 0 ? -1 : 1);
                return read;
            }

            @Override
            public int read(byte[] target, int offset, int max) throws IOException {
                int read = super.read(target, offset, max);
                count(read);
                return read;
            }

            @Override
            public void close() throws IOException {
                if (ended) {
                    super.close();
                } else {
                    request.abort();
                }
            }

            private void count(int read) {
                taken += Math.max(read, 0);
                ended |= read < 0 || taken == length;
            }
        }
    }
}
