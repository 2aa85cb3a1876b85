/**
 * Internal: snapshots of sorted rows. The key-value server and managed models cut their files in
 * the same way, and {@code raftctl} reads a managed model's rows without its classes. {@code
 * docs/managed-format.md} specifies the bytes.
 */
package io.vertxraft.impl.rows;
