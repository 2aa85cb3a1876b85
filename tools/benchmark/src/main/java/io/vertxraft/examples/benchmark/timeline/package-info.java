/** Follows single commands through the threads of all members. */
package io.vertxraft.examples.benchmark.timeline;
