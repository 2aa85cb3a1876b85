/**
 * Internal: snapshots of sorted rows. The key-value server and row states cut their files in the
 * same way, and {@code raftctl} reads a model's rows without its classes. {@code
 * docs/managed-format.md} specifies the bytes.
 */
package io.vertxraft.impl.rows;
