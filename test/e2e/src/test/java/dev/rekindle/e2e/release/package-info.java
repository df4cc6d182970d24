/** Installs and uses the files of a release. */
package dev.rekindle.e2e.release;
