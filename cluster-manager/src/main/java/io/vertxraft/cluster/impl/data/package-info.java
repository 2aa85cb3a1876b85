/**
 * The shared maps and counters of Vert.x, and the encoding of their keys and values.
 *
 * <p><b>Java deserialization is confined to {@code JavaSerialization}</b>, behind an {@code
 * ObjectInputFilter}. It is the only exemption from the build's ban.
 */
package io.vertxraft.cluster.impl.data;
