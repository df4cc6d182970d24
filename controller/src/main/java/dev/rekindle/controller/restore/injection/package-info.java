/** Gets the init container and its ticket into the pods, by admission or by the pod template. */
@NullMarked
package dev.rekindle.controller.restore.injection;

import org.jspecify.annotations.NullMarked;
