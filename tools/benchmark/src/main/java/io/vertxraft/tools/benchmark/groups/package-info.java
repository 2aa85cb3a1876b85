/** Measures what many Raft groups cost on three processes. */
package io.vertxraft.tools.benchmark.groups;
