package io.vertxraft.runtime.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Ended;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;

/**
 * Tracks the committed outcomes of membership changes. The local log is not enough, because it
 * stops growing when this node's disk is full or the change removes the node. Confined to the
 * node's context.
 */
public final class ChangeOutcomes {
  private static final String KEY = "membersChange";

  private final MemberContext parts;
  private final RaftCore core;
  private Ended reported = Ended.NONE;
  private MembershipEntry.Change reportedChange = MembershipEntry.Change.NONE;

  ChangeOutcomes(MemberContext parts) {
    this.parts = parts;
    this.core = parts.core();
  }

  /** Adds this node's committed state to its reply to {@link PeerCalls#members}. */
  public static JsonObject addTo(JsonObject answer, RaftCore core) {
    MembershipEntry committed = committed(core);
    Ended ended = committed.ended();
    return answer.put(
        KEY,
        new JsonObject()
            .put("version", committed.change().version())
            .put("requestId", committed.change().requestId())
            .put("endedVersion", ended.version())
            .put("endedRequestId", ended.requestId())
            .put("outcome", ended.outcome().name())
            .put("cause", ended.cause()));
  }

  private static MembershipEntry committed(RaftCore core) {
    return core.log().memberships().at(core.commitIndex());
  }

  /** Returns the last change that is known to have ended. */
  Ended ended() {
    Ended own = committed(core).ended();
    return reported.version() > own.version() ? reported : own;
  }

  /** Returns the newest change that is known to have begun. */
  MembershipEntry.Change newest() {
    MembershipEntry.Change own = committed(core).change();
    return reportedChange.version() > own.version() ? reportedChange : own;
  }

  /**
   * Queries the leader, or all members if none is known, and runs {@code then} after each reply.
   */
  void refresh(Runnable then) {
    String leader = core.leaderId();
    if (leader != null) {
      ask(leader, then);
      return;
    }
    for (Member member : CurrentMembers.of(parts.options(), core)) {
      ask(member.getNodeId(), then);
    }
  }

  private void ask(String peer, Runnable then) {
    if (!peer.equals(core.nodeId())) {
      parts
          .peers()
          .members(peer, parts.options().getElectionTimeoutMs())
          .onSuccess(
              reply -> {
                heard(reply);
                then.run();
              });
    }
  }

  private void heard(StatusReply reply) {
    JsonObject json = new JsonObject(new String(reply.json(), UTF_8)).getJsonObject(KEY);
    if (json.getLong("version") > reportedChange.version()) {
      reportedChange =
          new MembershipEntry.Change(json.getLong("version"), json.getLong("requestId"), 0);
    }
    if (json.getLong("endedVersion") > reported.version()) {
      reported =
          new Ended(
              json.getLong("endedVersion"),
              json.getLong("endedRequestId"),
              Outcome.valueOf(json.getString("outcome")),
              json.getString("cause"));
    }
  }
}
