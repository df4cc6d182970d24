/**
 * A fake Cloud Storage with what emulators lack: preconditions on every kind of upload, checksum validation, committed
 * ranges after a disconnect, token and signature checks, and fault injection.
 */
@NullMarked
package dev.rekindle.testing.gcs;

import org.jspecify.annotations.NullMarked;
