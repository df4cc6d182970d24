@NullMarked
package dev.rekindle.backup.node;

import org.jspecify.annotations.NullMarked;
