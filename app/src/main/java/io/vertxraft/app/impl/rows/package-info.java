/**
 * Internal: sorted trees of encoded keys, which store the rows of a state and the entries of its
 * indexes.
 *
 * <p>It owns the layout of a tree in memory, its ranges and ranks, the heap that an entry takes,
 * and the lifetime of a tree's files. It knows nothing of what the bytes mean, and may call no
 * other package of this module.
 *
 * <p><b>A large tree keeps only its recent changes on the heap</b>, above the immutable files of
 * {@code io.vertxraft.impl.layers}. An embedded database would not do: a leader needs forks of its
 * state, a range needs an exact size, and a snapshot must share the files that have not changed.
 */
package io.vertxraft.app.impl.rows;
