/**
 * Minimal JSON support for the receipt, the termination line, and the two small documents that etcd stores as JSON.
 *
 * <p>Values are immutable and keep the order in which they were put. {@link dev.rekindle.common.json.JsonWriter}
 * escapes as Go's {@code encoding/json} does, because etcd's own rows are compared byte by byte;
 * {@link dev.rekindle.common.json.JsonReader} is strict (RFC 8259), bounded in depth, and refuses a name that occurs
 * twice.
 */
@NullMarked
package dev.rekindle.common.json;

import org.jspecify.annotations.NullMarked;
