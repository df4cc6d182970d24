package dev.rekindle.controller;

import dev.rekindle.repository.log.GeneratedLog;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.RecordedRequest;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Request;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds a {@link GeneratedLog} to each etcd's directory of a real bucket, with S3's pages and lock. The real objects of a directory must
 * sort after it.
 */
record GeneratedBucket(S3Bucket bucket, GeneratedLog log) implements Function<RecordedRequest, Optional<Fault>> {
    private static final Pattern IN_DIRECTORY = Pattern.compile("(production/[^/]+/edge-[0-9]+/)(.*)");
    private static final String TOKEN = "generated:";
    private static final String ETAG = "\"1\"";
    private static final int PAGE_SIZE = 1000;

    @Override
    public Optional<Fault> apply(RecordedRequest request) {
        var query = new HashMap<String, String>();
        for (String pair : request.query().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[parts.length - 1], StandardCharsets.UTF_8));
        }
        boolean lists = query.containsKey("list-type");
        Matcher name = IN_DIRECTORY.matcher(
                lists ? query.getOrDefault("prefix", "") : request.path().replace("/" + bucket.name() + "/", ""));
        if (!name.matches()) {
            return Optional.empty();
        }
        return (lists
                        ? page(name.group(1), name.group(2), query)
                        : log.sequence(name.group(2)).map(sequence -> segment(request, sequence)))
                .map(Fault::reply);
    }

    private HttpReply segment(RecordedRequest request, long sequence) {
        if (request.method().equals("DELETE")) {
            return HttpReply.s3Error(403, "AccessDenied");
        }
        boolean ranged = request.header("Range").isPresent();
        HttpReply reply = HttpReply.of(ranged ? 206 : 200)
                .header("ETag", ETAG)
                .header("Last-Modified", HttpReply.date(log.time(sequence)))
                .header(
                        "x-amz-object-lock-retain-until-date",
                        log.time(sequence).plus(Duration.ofDays(31)).toString())
                .body(Bytes.of(log.bytes(sequence)));
        int size = GeneratedLog.SEGMENT_BYTES;
        return ranged ? reply.header("Content-Range", "bytes 0-" + (size - 1) + "/" + size) : reply;
    }

    private Optional<HttpReply> page(String directory, String prefix, Map<String, String> query) {
        String token = query.getOrDefault("continuation-token", "");
        if (!token.isEmpty() && !token.startsWith(TOKEN)) {
            return Optional.empty();
        }
        String after = token.isEmpty()
                ? query.getOrDefault("start-after", directory + prefix)
                : token.substring(TOKEN.length());
        long first = log.firstAfter(after.substring(directory.length()));
        long beyond = log.firstAfter(prefix + "~");
        if (first >= beyond) {
            return token.isEmpty() ? Optional.empty() : Optional.of(realPage(directory + prefix, after));
        }
        long end = Math.min(beyond, first + PAGE_SIZE);
        var xml = new StringBuilder("<ListBucketResult>");
        for (long sequence = first; sequence < end; sequence++) {
            xml.append("<Contents><Key>" + directory + log.key(sequence) + "</Key><LastModified>"
                    + log.time(sequence).truncatedTo(ChronoUnit.SECONDS) + "</LastModified><ETag>" + ETAG
                    + "</ETag><Size>" + GeneratedLog.SEGMENT_BYTES + "</Size></Contents>");
        }
        // Only a folder of the generated timeline has no real objects.
        boolean truncated = end < beyond || !prefix.contains(log.id(1).timeline());
        xml.append("<IsTruncated>" + truncated + "</IsTruncated><NextContinuationToken>" + TOKEN + directory
                + log.key(end - 1) + "</NextContinuationToken></ListBucketResult>");
        return Optional.of(HttpReply.of(200).body(xml.toString()));
    }

    private HttpReply realPage(String prefix, String after) {
        S3Request request = S3Request.of("GET", "/" + bucket.name())
                .query("list-type", "2")
                .query("prefix", prefix)
                .query("start-after", after);
        return HttpReply.of(200)
                .body(Bytes.of(bucket.server().requests().sendOrFail(request).body()));
    }
}
