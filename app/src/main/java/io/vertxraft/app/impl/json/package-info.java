/**
 * Internal: the JSON of a model's calls and of the state of {@code RaftModel.json}.
 *
 * <p>The contract is closed, and gains no types: records, plain classes, the values of {@code
 * ValueTypes}, the containers of {@code ContainerTypes}, sharing and cycles. Anything else is
 * refused by {@code TypeCheck} or by the verification of a snapshot, or reported by {@link
 * io.vertxraft.app.impl.json.Losses}.
 *
 * <p>This package assembles three others: {@code values} maps and hashes single values, {@code
 * graph} preserves their identities and classes, and {@code initializers} preserves the references
 * that constructors create. {@link io.vertxraft.app.impl.json.JsonFormat} builds the mappers, and
 * {@link io.vertxraft.app.impl.json.StateJson} saves, verifies and loads a state.
 *
 * <h2>Snapshot format</h2>
 *
 * <p>{@code raft-app-state.json} is the state as Jackson writes it by its fields. A shared object
 * is repeated at each place, so that earlier releases and migrations read plain data. Only
 * <em>linked</em> objects, those of cycles and large ones with many places, appear once and are
 * otherwise {@code {"@ref":7}}, or {@code ["@ref",7]} in place of an array. A linked object with
 * properties begins with {@code "@id":7}. Links need format version 2.
 *
 * <p>{@code raft-app-model.json} holds the <em>marks</em>, which record what that JSON does not
 * say. A property is absent or null if the release has not written it. The first two are Base64 of
 * unsigned varints, lowest seven bits first.
 *
 * <dl>
 *   <dt>{@code containers}
 *   <dd>One varint for each object or array of another {@code ContainerKind} than a load would
 *       choose. The lowest three bits are the kind's ordinal. The others count the objects and
 *       arrays that start after the previous mark, including the marked one.
 *   <dt>{@code graph}
 *   <dd>Four varints for each marked value: the number of values since the previous one; the type;
 *       the logarithm of a hash table's length plus 32 times the ordinal of its {@code
 *       Sharing.Role}; and the id of a shared object, or 0. The type is 0 for none, 1 if a varint
 *       length and a name in UTF-8 follow, and otherwise 2 plus the position among the first 1,024
 *       such names. A name is one of {@code ContainerTypes} or {@code ValueTypes}, or {@code @} and
 *       the name in a sealed type for a linked object; {@code constant:FIELD/} precedes that of a
 *       constant. If there are links, a zero and the ordinal of the {@code Links.Arguments} come
 *       first, and the root counts as a value.
 *   <dt>{@code writableArguments}
 *   <dd>Whether constructors and setters get writable containers in place of read-only ones.
 *   <dt>{@code separated}
 *   <dd>The names of the {@code Aliases} that handlers have separated from the saved state.
 *   <dt>{@code nullKeys}
 *   <dd>True if the key of U+0000 followed by {@code null} stands for null. That needs format
 *       version 3. The head of such a snapshot has format 3, which earlier releases refuse.
 *   <dt>{@code state}
 *   <dd>The {@link io.vertxraft.app.impl.json.Description} of the classes.
 * </dl>
 *
 * <p>The rest of that file, and {@code raft-app.json} with the timers and events, belong to the
 * package {@code model}. This is a state with a {@code TreeSet}, and a node that refers to itself:
 *
 * <pre>{@code
 * state       {"tags":["x"],"first":{"@id":1,"name":"a","next":{"@ref":1}}}
 * containers  12                        the second object or array is SORTED
 * graph       00 00                     there are links; Arguments.NULLS
 *             02 01 07 "TreeSet" 00 00  the second value is a TreeSet
 *             02 01 01 "@" 60 01        two values later, the CYCLIC definition of object 1
 *             03 03 20 01               three values later, a REFERENCE to it
 * }</pre>
 */
package io.vertxraft.app.impl.json;
