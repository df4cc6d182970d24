package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.util.Optional;

/** Interprets the response to a GET of the whole object. */
record FullResponseCheck(String object, Optional<ObjectHead> pinned) implements ResponseCheck {
    private static final int OK = 200;

    @Override
    public Body body(int status, ResponseHeaders headers) {
        if (status != OK) {
            return Body.ERROR;
        }
        return pinned.isEmpty() || pinned.get().sameObject(head(headers)) ? Body.WANTED : Body.UNWANTED;
    }

    @Override
    public ObjectHead validate(int status, ResponseHeaders headers, Optional<String> errorCode)
            throws TransientDownloadException, RestoreException {
        if (status != OK) {
            throw HttpStatusTranslator.failure(object, status, headers, errorCode);
        }
        ObjectHead head = head(headers);
        if (pinned.isPresent() && !pinned.get().sameObject(head)) {
            throw HttpStatusTranslator.changed(object);
        }
        return head;
    }

    private static ObjectHead head(ResponseHeaders headers) {
        return new ObjectHead(
                ObjectHead.Ranges.IGNORED,
                headers.contentLength(),
                HttpStatusTranslator.entityTag(headers),
                headers.firstValue("Last-Modified"));
    }
}
