@NullMarked
package dev.rekindle.repository.catalogue;

import org.jspecify.annotations.NullMarked;
