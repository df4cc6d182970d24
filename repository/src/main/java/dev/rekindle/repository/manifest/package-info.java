/**
 * The manifest, a JSON document stored next to a snapshot. It records the digest and the identity of the backup:
 * cluster, time and revision. See {@code docs/reference/manifest.schema.json}.
 */
@NullMarked
package dev.rekindle.repository.manifest;

import org.jspecify.annotations.NullMarked;
