@NullMarked
package dev.rekindle.common.json;

import org.jspecify.annotations.NullMarked;
