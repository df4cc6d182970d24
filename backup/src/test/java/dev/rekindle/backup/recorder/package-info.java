@NullMarked
package dev.rekindle.backup.recorder;

import org.jspecify.annotations.NullMarked;
