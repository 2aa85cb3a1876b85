/**
 * Internal: the row state of transactional and managed models.
 *
 * <p>It owns a member's current rows ({@code ManagedState}), their capture for snapshots and long
 * queries, and the views through which handlers use them ({@code StateRecord}). Within each write,
 * it updates the indexes and keeps the values of other releases ({@code RowMerge}). It may call
 * {@code evolution}, {@code schema}, {@code index}, {@code rows} and {@code types}.
 *
 * <p><b>The bytes are the state.</b> Each container is a persistent tree of encoded keys and
 * values, with its indexes ({@code Table}). Keeping the old roots undoes a write, and a snapshot is
 * a reference to the current ones. A new row enters a tree only if it decodes and then encodes to
 * the same bytes, and a loaded one if it decodes. So every later read succeeds, and a restart
 * changes nothing.
 *
 * <p>The price of storing bytes is encoding in every write. The alternative, saving arbitrary
 * object graphs, needs a pause and cannot notice what the serializer omits.
 */
package io.vertxraft.app.impl.state;
