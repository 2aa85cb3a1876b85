/** Benchmarks of this project and other Raft libraries. Not an API. */
package io.vertxraft.tools.benchmark;
