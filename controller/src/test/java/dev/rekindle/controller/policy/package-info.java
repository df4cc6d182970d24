@NullMarked
package dev.rekindle.controller.policy;

import org.jspecify.annotations.NullMarked;
