package io.vertxraft.runtime.admin;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tells a former leader that is closing when its peers no longer forward commands to it. A follower
 * may learn of the new leader later than the former one does, and only the follower knows whether
 * one of its commands, or the reply to it, is still in flight. So each peer is polled.
 *
 * <p>Invariant: a peer reports that it is drained only if it has reached the requester's term, does
 * not take the requester for the leader, and awaits no reply to a command from it. After a
 * transfer, the peer then ignores delayed messages of the terms that the requester led. Confined to
 * the node's context.
 */
public final class ForwardDrain {
  private static final String CALL = "drain";
  private static final String DRAINED = "drained";

  private final MemberContext parts;
  private final Predicate<String> isResponsive;
  private final Set<String> asked = new TreeSet<>();
  private final Set<String> drained = new TreeSet<>();

  /**
   * Creates an instance that has asked no peer yet.
   *
   * @param isResponsive whether a peer can be expected to answer; the others are not waited for
   */
  public ForwardDrain(MemberContext parts, Predicate<String> isResponsive) {
    this.parts = parts;
    this.isResponsive = isResponsive;
  }

  /** Asks the peers that are not known to be drained, and returns whether none is left. */
  public boolean poll() {
    RaftCore core = parts.core();
    // The followers of a leader without a successor would never stop forwarding.
    if (core.isLeader() || !core.hasWonSinceStart(core.term())) {
      return true;
    }
    boolean isDone = true;
    for (Member member : CurrentMembers.of(parts.options(), core)) {
      String peer = member.getNodeId();
      if (!peer.equals(core.nodeId()) && !drained.contains(peer) && isResponsive.test(peer)) {
        isDone = false;
        ask(peer);
      }
    }
    return isDone;
  }

  private void ask(String peer) {
    if (asked.add(peer)) {
      AdminRequests.send(parts, peer, JsonObject.of(AdminRequests.CALL, CALL))
          .map(result -> result.getBoolean(DRAINED))
          // A peer that cannot answer is not waited for.
          .otherwise(true)
          .onSuccess(
              isDrained -> {
                asked.remove(peer);
                if (isDrained) {
                  drained.add(peer);
                }
              });
    }
  }

  /** Returns whether an administrative request is one that {@link #poll} sends. */
  public static boolean isPoll(JsonObject request) {
    return CALL.equals(request.getString(AdminRequests.CALL));
  }

  /** Answers the poll of a former leader that is in {@code term}. */
  public static Future<JsonObject> answer(RaftCore core, PeerCalls calls, String from, long term) {
    boolean isDrained =
        core.term() >= term && !from.equals(core.leaderId()) && !calls.hasForwardsTo(from);
    return Future.succeededFuture(JsonObject.of(DRAINED, isDrained));
  }
}
