/**
 * Internal: the row state of transactional and managed models.
 *
 * <p><b>The bytes are the state.</b> Each container is a persistent tree of encoded keys and values
 * ({@code Table}). Keeping the old roots undoes a write, and a snapshot is a reference to the
 * current ones. A new row enters a tree only if it decodes and then encodes to the same bytes, and
 * a loaded one if it decodes. So every later read succeeds, and a restart changes nothing.
 *
 * <p>{@code Schema} derives a {@code KeyType} and a {@code ValueType} for each container from the
 * state's record. {@code docs/managed-format.md} specifies the bytes.
 *
 * <p>The price of storing bytes is encoding in every write. The alternative, saving arbitrary
 * object graphs, needs a pause and cannot notice what the serializer omits.
 *
 * <p><b>The rows stay on the heap</b>, because handlers would block on a disk, and LevelDB has no
 * checkpoints.
 */
package io.vertxraft.app.impl.rows;
