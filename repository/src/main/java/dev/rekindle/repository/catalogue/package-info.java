/**
 * Lists the objects under a prefix, matches them with manifests and classifies them. The entry point is {@link
 * dev.rekindle.repository.catalogue.CatalogueReader}. Reading never writes to a store; suspect marks and history
 * records have their own methods for that.
 */
@NullMarked
package dev.rekindle.repository.catalogue;

import org.jspecify.annotations.NullMarked;
