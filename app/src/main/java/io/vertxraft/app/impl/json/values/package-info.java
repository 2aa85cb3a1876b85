/**
 * Internal: the supported types, their mapping to JSON, and their hashes. It uses no other package
 * of the JSON state.
 *
 * <p>{@code ValueTypes} and {@code ContainerTypes} list the types of the JDK, and {@code Shapes}
 * classifies all other classes. {@code Fingerprint} walks a state: for the checksum that members
 * compare, to find its {@code Sharing} and {@code Cycles} before it is written, and to compare it
 * with a loaded copy. {@code KotlinData}, {@code Singletons} and {@code BuilderMethods} tell
 * Jackson how to create objects.
 */
package io.vertxraft.app.impl.json.values;
