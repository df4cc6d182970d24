/**
 * Lists the objects under a prefix, matches them with manifests and classifies them. The entry point is {@link
 * dev.rekindle.repository.catalogue.CatalogueReader}. This package never writes to a store.
 */
@NullMarked
package dev.rekindle.repository.catalogue;

import org.jspecify.annotations.NullMarked;
