/** Tests of the commands that change resources. The API server is real, and the tests write the controller's status. */
@NullMarked
package dev.rekindle.kubectl.operation;

import org.jspecify.annotations.NullMarked;
