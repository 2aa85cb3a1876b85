/** Compares Vert.x cluster managers. Runs in the harness, without Vert.x on the class path. */
package io.vertxraft.tools.benchmark.cluster;
