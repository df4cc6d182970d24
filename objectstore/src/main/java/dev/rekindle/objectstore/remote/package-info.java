/**
 * A store that another process serves over HTTPS: {@link dev.rekindle.objectstore.remote.StoreServer} in front of any store, {@link
 * dev.rekindle.objectstore.remote.RemoteStore} for its callers.
 *
 * <p>Requests are signed like presigned URLs: HMAC-SHA256 over method, path and query, with a shared secret that is
 * never sent. A ticket is a read request with a longer lifetime. Responses other than object data are JSON; an error
 * has a kind and a message.
 *
 * <pre>
 * GET    /object?key&amp;version          reads the object, or one range (RFC 9110)
 * DELETE /object?key&amp;version          deletes it
 * GET    /head?key                    describes the object
 * GET    /list?prefix[&amp;token]          lists a page
 * GET    /room?prefix                 reports the free space
 * POST   /uploads?key&amp;type&amp;expected[&amp;meta-NAME...]   starts an upload, returns its ID
 * PUT    /uploads?id&amp;offset           appends bytes, {@value dev.rekindle.objectstore.remote.StoreServer#PIECE} at most
 * POST   /complete?id&amp;size&amp;crc32c      publishes it, if it has this size and checksum
 * DELETE /uploads?id                  aborts it
 * POST   /probe?prefix, /sweep?prefix&amp;seconds
 * </pre>
 *
 * All requests can be retried after a lost response: a repeated chunk is recognized by its offset, and a repeated
 * completion returns the same result. Incomplete uploads are discarded after an idle timeout or when the server stops.
 */
@NullMarked
package dev.rekindle.objectstore.remote;

import org.jspecify.annotations.NullMarked;
