/**
 * Internal: preserves what JSON omits, which is the identity of an object and the class and order
 * of a container. The parent package specifies the format.
 *
 * <p>{@code GraphWriter} records {@code Marks} while Jackson writes, and {@code GraphReader}
 * follows them while it reads. {@code Links} closes cycles, {@code Constants} finds static fields
 * again, and {@code MarkedTree} carries the marks through a migration. {@code Containers} installs
 * the serializers of maps and collections, for states and for calls.
 *
 * <p>It builds on {@code values}. A mark is omitted where a field's initializer implies it, so
 * {@code Containers}, {@code GraphWriter} and {@code StateContainers} also consult {@code
 * initializers}.
 */
package io.vertxraft.app.impl.json.graph;
