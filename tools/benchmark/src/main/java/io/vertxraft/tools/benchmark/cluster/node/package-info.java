/** A clustered Vert.x node with any of the compared managers, driven over standard input. */
package io.vertxraft.tools.benchmark.cluster.node;
