/**
 * Internal: how releases with other classes share rows.
 *
 * <p>It owns the recorded types and expiries, their comparison with a schema, and the probes of the
 * release check. It may call {@code schema}, {@code index}, {@code rows} and {@code types}. The
 * code that merges, deletes or keeps the rows of another release is in {@code state}.
 */
package io.vertxraft.app.impl.evolution;
