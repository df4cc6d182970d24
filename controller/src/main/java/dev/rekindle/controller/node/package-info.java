/** The agent on each control-plane node. It shows the node's backups in the API, passes requests to {@code rekindle keep}, and uploads copies. */
@NullMarked
package dev.rekindle.controller.node;

import org.jspecify.annotations.NullMarked;
