/** Measures what many Raft groups cost on three processes. */
package io.vertxraft.examples.benchmark.groups;
