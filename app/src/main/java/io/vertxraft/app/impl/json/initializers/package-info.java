/**
 * Internal: preserves the references that a class's initializers create from views, comparators and
 * {@code transient} fields into its saved fields. Released models depend on this search. It gains
 * no further cases, because {@code RaftModel.afterLoad} does the same explicitly.
 *
 * <p>{@code Initializers} inspects a new instance. {@code InPlace} loads a value into the object
 * that the initializer has created. {@code Aliases} finds the remaining references as pairs of
 * {@code Route}s, and reconnects them after a load; {@code ClosedViews} finds those within the
 * JDK's views. It builds on {@code values} and {@code graph}.
 */
package io.vertxraft.app.impl.json.initializers;
