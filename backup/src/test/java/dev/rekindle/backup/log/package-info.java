@NullMarked
package dev.rekindle.backup.log;

import org.jspecify.annotations.NullMarked;
