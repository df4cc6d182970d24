/** The baseline for restore tests: owners keep their etcd and its data alive without Rekindle. */
@NullMarked
package dev.rekindle.e2e.owners;

import org.jspecify.annotations.NullMarked;
