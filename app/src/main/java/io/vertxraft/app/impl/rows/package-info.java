/**
 * Internal: sorted trees of encoded keys, which store the rows of a state and the entries of its
 * indexes.
 *
 * <p>It owns the layout of a tree in memory, its ranges and ranks, and the heap that an entry
 * takes. It knows nothing of what the bytes mean, and may call no other package of this module.
 *
 * <p><b>The rows stay on the heap</b>, because handlers would block on a disk, and LevelDB has no
 * checkpoints.
 */
package io.vertxraft.app.impl.rows;
