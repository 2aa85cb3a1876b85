package io.vertxraft;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Administers one member of a group through another; see {@link RaftNode#admin}. Requests travel
 * over the peer transport and are never retried. Thread-safe; futures complete on the caller's
 * context.
 *
 * <p>Each call fails as it would on the member itself. It also fails with {@link
 * RaftException.Unknown} if the member does not respond, in which case the request may still take
 * effect; with {@link RaftException.Rejected.Reason#VERSION_UNSUPPORTED} if the member's release
 * lacks the call; and with {@link IllegalArgumentException} if the node is not a member.
 */
public interface MemberAdmin {
  /** Calls {@link RaftNode#transferLeadership(String)} on the member, which must be the leader. */
  Future<Void> transferLeadership(String targetId);

  /** Calls {@link RaftNode#transferLeadership()} on the member, which must be the leader. */
  Future<Void> transferLeadership();

  /** Calls {@link RaftNode#triggerElection()} on the member. */
  Future<Void> triggerElection();

  /** Calls {@link RaftNode#reconfigure} on the member. */
  Future<Void> reconfigure(JsonObject changes);

  /** Returns the member's current values of the options that {@link #reconfigure} can change. */
  Future<JsonObject> settings();
}
