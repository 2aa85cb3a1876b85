package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.stream.Collectors;

/**
 * Reports two groups of one name that both have a leader, where one has a member of the other as an
 * initial member that has never joined: empty nodes have bootstrapped it while the other did not
 * answer. Neither can tell which one is the mistake, so this only raises an alarm. Confined to the
 * node's context.
 */
final class SplitBrain {
  /** Election timeouts for which the evidence counts; foreign nodes are dialled less often. */
  private static final int ACTIVE_TIMEOUTS = 10;

  private final MemberContext parts;
  private MembershipEntry other;
  private long otherIdentity;
  private long heardAt;

  SplitBrain(MemberContext parts) {
    this.parts = parts;
  }

  private MembershipEntry own() {
    return parts.core().log().memberships().inForce();
  }

  /** Examines a message from another group. A host reports duplicate groups itself. */
  void heard(String from, Origin sender, Message message) {
    MembershipEntry theirs = null;
    if (message instanceof IntroductionRequest request && awaitsThisNode(request.claim())) {
      theirs = request.claim();
    } else if (message instanceof IntroductionReply reply
        && reply.leads()
        && hasNeverJoined(from)) {
      theirs = reply.members();
    }
    if (theirs != null
        && theirs.isKnown()
        && !parts.shared().isHosted()
        && !own().ancestry().leftBehind(sender.groupId())
        && !theirs.ancestry().leftBehind(own().groupId())) {
      other = theirs;
      otherIdentity = sender.groupId();
      heardAt = parts.scheduler().nanoTime();
    }
  }

  /** Another deployment that has only reused this node's address has had a member there. */
  private boolean awaitsThisNode(MembershipEntry claim) {
    Member self = CurrentMembers.self(parts.options());
    MembershipEntry.Member claimed = claim.member(self.getNodeId());
    return claimed != null
        && claimed.isAbsent()
        && claimed.host().equalsIgnoreCase(self.getHost())
        && claimed.port() == self.getPort();
  }

  /** Returns whether a node is an initial member that has never had a directory of this group. */
  private boolean hasNeverJoined(String nodeId) {
    MembershipEntry.Member member = own().member(nodeId);
    return member != null && member.isAbsent();
  }

  /** Returns the text of the alarm, or null. */
  String alarm() {
    long timeout = parts.electionTimeoutNanos();
    if (other == null
        || parts.core().leaderId() == null
        || parts.scheduler().nanoTime() - heardAt > ACTIVE_TIMEOUTS * timeout) {
      return null;
    }
    return format(
        "split brain: two groups named '%s' acknowledge writes, this one of %s (identity %s) and"
            + " another of %s (identity %s). Keep the one whose data you need. Stop the members of the"
            + " other, move their directories away, and restart them without a bootstrap request. Add"
            + " those that then wait with 'raftctl members add'. If the other is a separate deployment,"
            + " correct the addresses",
        parts.options().getGroupId(),
        present(own()),
        Origin.text(own().groupId()),
        present(other),
        Origin.text(otherIdentity));
  }

  private static String present(MembershipEntry group) {
    return group.members().stream()
        .filter(member -> !member.isAbsent())
        .map(MembershipEntry.Member::id)
        .collect(Collectors.joining(", "));
  }
}
