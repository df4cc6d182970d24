/** Creates EtcdBackups for stored backups that have none. */
@NullMarked
package dev.rekindle.controller.discovery;

import org.jspecify.annotations.NullMarked;
