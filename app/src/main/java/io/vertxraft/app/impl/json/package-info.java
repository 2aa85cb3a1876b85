/**
 * Internal: the JSON of a model's writes, queries, replies and events.
 *
 * <p>Logs and timers hold that JSON, and members compare it, so neither its bytes nor the values
 * that it decodes to may change within a format version. {@link
 * io.vertxraft.app.impl.json.JsonFormat} builds the mappers and codecs. {@code TypeCheck} refuses a
 * type that cannot be read back, and {@link io.vertxraft.app.impl.json.Losses} reports the fields
 * that a call omits.
 *
 * <p>{@code Containers}, {@code OrderedContainers} and {@code SortedInputs} keep the order of maps
 * and sets. {@code KotlinData}, {@code Singletons}, {@code BuilderMethods} and {@code ValueKeys}
 * let Jackson create further objects. {@link io.vertxraft.app.impl.json.ManagedFormats} and {@link
 * io.vertxraft.app.impl.json.StoredFormats} extend the JSON to everything that a row can hold.
 */
package io.vertxraft.app.impl.json;
