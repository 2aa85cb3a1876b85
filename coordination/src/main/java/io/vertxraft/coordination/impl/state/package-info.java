/**
 * The replicated state machine. It is deterministic: time comes from commands only, and everything
 * that is due by a command's time happens before that command.
 *
 * <p><b>The state is one persistent sorted map of records.</b> Snapshots, paging, the size limit
 * and the checksum (a sum of record hashes) need no code per primitive. A command is a batch of a
 * node's pending operations, so concurrent calls share a log entry and keep their order.
 */
package io.vertxraft.coordination.impl.state;
