/**
 * The quorum verdict that the console, {@code raftctl}, metrics and alert rules share.
 *
 * <p><b>The members compute every verdict, and the console's page none.</b> {@code QuorumVerdict}
 * judges a single group from its members' status reports, in which an unknown member never counts.
 * Hosts judge their groups from the replicas' rows, by the same rules in {@code QuorumSummary}.
 */
package io.vertxraft.impl.quorum;
