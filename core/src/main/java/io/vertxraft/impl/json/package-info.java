/**
 * The JSON codecs. Not API. Every class except {@code JsonTrees} needs Jackson Databind, which is
 * an optional dependency, so they are loaded only when an application asks for such a codec.
 *
 * <p><b>JSON objects are decoded through a map, and decimals are written as strings.</b> Exact
 * number parsing would replay old logs differently and make old and new members diverge. Both read
 * strings exactly.
 *
 * <p><b>JSON encoding decodes its own output</b>, because a type check cannot show that a value
 * survives ({@code Object} fields, subclasses).
 *
 * <p><b>A JSON command is never null.</b> It would fail every state machine, and earlier releases
 * skipped it.
 */
package io.vertxraft.impl.json;
