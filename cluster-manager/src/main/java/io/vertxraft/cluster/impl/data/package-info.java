/** The shared maps and counters of Vert.x, and the encoding of their keys and values. */
package io.vertxraft.cluster.impl.data;
