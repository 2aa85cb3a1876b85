/** Measures the resource usage and pauses of a member's process. */
package io.vertxraft.impl.process;
