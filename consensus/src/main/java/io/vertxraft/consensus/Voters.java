package io.vertxraft.consensus;

import io.vertxraft.protocol.MembershipEntry;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Decides which members count towards a quorum. A vote, an acknowledgement, a heartbeat reply or a
 * lease promise counts only if its node id and incarnation are those of a voter in the
 * configuration in force. The local member is no exception.
 */
final class Voters {
  /** The value of a member that does not count: less than any index or time. */
  static final long NOTHING = -1;

  private final MemberState state;

  Voters(MemberState state) {
    this.state = state;
  }

  /** Returns whether the directory {@code incarnation} of the node {@code id} is a voter. */
  boolean counts(String id, long incarnation) {
    MembershipEntry inForce = state.log().memberships().inForce();
    if (inForce.isKnown()) {
      return inForce.counts(id, incarnation);
    }
    BootstrapGuard bootstrap = state.bootstrap();
    return state.configuration().isVoter(id)
        && !bootstrap.excludes(incarnation)
        && (!bootstrap.isImported() || bootstrap.hasSameImport(incarnation));
  }

  /** Returns whether the local member is a voter. */
  boolean countsSelf() {
    return counts(state.nodeId(), state.handshake().incarnation());
  }

  /**
   * Returns the largest value that a quorum has reached, or {@link #NOTHING}.
   *
   * @param own the value of the local member, which leads
   */
  long reachedValue(long own, Map<String, Progress> followers, ToLongFunction<Progress> value) {
    return Quorum.reachedValue(
        state.configuration(),
        id -> {
          if (id.equals(state.nodeId())) {
            return countsSelf() ? own : NOTHING;
          }
          Progress follower = followers.get(id);
          return counts(id, follower.incarnation()) ? value.applyAsLong(follower) : NOTHING;
        });
  }
}
