/** Records the changes of a running etcd in a change log. */
@NullMarked
package dev.rekindle.backup.recorder;

import org.jspecify.annotations.NullMarked;
