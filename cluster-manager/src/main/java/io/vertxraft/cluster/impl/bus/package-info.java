/**
 * The event bus registrations: those of this node, and those of the addresses that it sends to.
 *
 * <p><b>Event bus addresses are fetched on demand.</b> A node keeps only those that it sends to: a
 * linearizable query, plus the feed's newer events. The node selector of Vert.x drops waiting
 * messages if an empty update precedes the answer, so such an update waits.
 *
 * <p><b>Removing a consumer succeeds once the session is suspended.</b> Vert.x waits for each
 * removal when it closes, and would otherwise never close without a quorum. The removal stays in
 * the ordered stream.
 */
package io.vertxraft.cluster.impl.bus;
