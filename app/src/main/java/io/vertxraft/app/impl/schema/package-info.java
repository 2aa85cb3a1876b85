/**
 * Internal: what one release's classes declare about a row state.
 *
 * <p>It owns the containers, and the components that the release retires or discards. {@code
 * Schema} derives a {@code KeyType} and a {@code ValueType} for each container from the state's
 * record. {@code docs/managed-format.md} specifies the bytes. It holds no rows, and may call {@code
 * index} and {@code types}.
 */
package io.vertxraft.app.impl.schema;
