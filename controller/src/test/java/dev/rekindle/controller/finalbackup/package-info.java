@NullMarked
package dev.rekindle.controller.finalbackup;

import org.jspecify.annotations.NullMarked;
