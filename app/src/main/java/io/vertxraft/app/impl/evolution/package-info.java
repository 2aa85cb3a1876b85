/**
 * Internal: how releases with other classes share rows: recorded types, the row merge, discarded
 * values, and the probes of the release check.
 */
package io.vertxraft.app.impl.evolution;
