/**
 * Internal: the declared indexes of a row state.
 *
 * <p>It owns their definitions, and derives their entries from the bytes of rows. It may call
 * {@code rows} and {@code types}. The package {@code state} updates the indexes together with their
 * rows, and shows them to handlers.
 */
package io.vertxraft.app.impl.index;
