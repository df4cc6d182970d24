/** The operator's entry point, wiring and settings. The reconcilers are in the subpackages. */
@NullMarked
package dev.rekindle.controller;

import org.jspecify.annotations.NullMarked;
