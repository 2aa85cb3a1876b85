/** The quorum verdict that the console, {@code raftctl}, metrics and alert rules share. */
package io.vertxraft.impl.quorum;
