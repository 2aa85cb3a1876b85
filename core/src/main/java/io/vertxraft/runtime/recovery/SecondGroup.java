package io.vertxraft.runtime.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Member;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.GroupStorage;
import java.util.List;

/**
 * Recognizes a second group: one that empty nodes have bootstrapped by mistake, at the addresses of
 * members of a group that exists already.
 *
 * <p>The existing leader sends its committed membership to each of its members that answers with
 * another identity. If that leader has found a quorum of the second group at the addresses of its
 * own established members, the node records the claim and stops taking part. It discards its log
 * and rejoins if the log holds nothing of the application; otherwise it keeps its data. Less than a
 * quorum is not enough, because healthy groups reuse each other's addresses; a single-voter group
 * at such an address is indistinguishable from a second group.
 */
public final class SecondGroup {
  private static final int SCAN_BYTES = 1024 * 1024;

  /** What it means that the leader of another group counts this node among its members. */
  public enum Claim {
    /** A forced recovery has continued this node's group without it. */
    LEFT_BEHIND,
    /** This node's group is a second one. */
    SECOND_GROUP,
    /** The options name the claimant's members, so the directory may be the wrong one. */
    WRONG_DIRECTORY,
    /** Nothing, such as after a mistyped address. */
    UNFOUNDED
  }

  private SecondGroup() {}

  /**
   * Judges the claim in a request. It never stops a member of a working group, unless it shows that
   * group to be a second one.
   *
   * @param own the identity of this node's group; 0 if it is not known
   * @param hasHadLeader whether this node has led or followed since it started
   */
  public static Claim judge(
      MemberContext parts,
      long own,
      long claimant,
      IntroductionRequest request,
      boolean hasHadLeader) {
    MembershipEntry claim = request.claim();
    MembershipEntry inForce = parts.core().log().memberships().inForce();
    if (claim.ancestry().leftBehind(own)) {
      return Claim.LEFT_BEHIND;
    }
    if (parts.core().eligibility().isFenced()
        || !parts.shared().fate().canBeClaimed()
        || inForce.ancestry().leftBehind(claimant)
        || !isClaimed(claim, CurrentMembers.self(parts.options()))) {
      return Claim.UNFOUNDED;
    }
    if (isProvenBy(request, inForce) && (hasHadLeader || own == 0)) {
      return Claim.SECOND_GROUP;
    }
    return coversOptions(claim, parts.options().getMembers())
        ? Claim.WRONG_DIRECTORY
        : Claim.UNFOUNDED;
  }

  /**
   * Returns whether another group has counted on a directory of this id at this address. A node
   * that is only being added, perhaps at a mistyped address, or that never took part, is not
   * claimed.
   */
  static boolean isClaimed(MembershipEntry claim, Member node) {
    MembershipEntry.Member claimed = claim.member(node.getNodeId());
    return claimed != null
        && claimed.arrival() != MembershipEntry.Arrival.NEW
        && claimed.isBound()
        && !claimed.isLeaving()
        && claimed.host().equalsIgnoreCase(node.getHost())
        && claimed.port() == node.getPort();
  }

  /**
   * Returns whether a claim shows this node's group to be a second one: the claimant has found a
   * quorum of it in place of its own members. An address that has passed from one healthy group to
   * another shows less, even if both use the same host names. A group that was forced to continue
   * is the operator's decision, and is never taken for a mistake.
   */
  static boolean isProvenBy(IntroductionRequest request, MembershipEntry own) {
    return own.isKnown()
        && own.ancestry().epoch() == 0
        && Quorum.reached(
            own.configuration(),
            id ->
                request.strays().contains(id)
                    && isClaimed(
                        request.claim(),
                        new Member(id, own.member(id).host(), own.member(id).port())));
  }

  /** Returns whether a claim covers a majority of the members that a node's options list. */
  static boolean coversOptions(MembershipEntry claim, List<Member> listed) {
    return listed.stream().filter(member -> isClaimed(claim, member)).count()
        >= Quorum.majority(listed.size());
  }

  /**
   * Returns whether a member has stored nothing of the application, so that nothing is lost if its
   * log is discarded. Reads the log up to the first such entry.
   */
  public static Future<Boolean> holdsNoCommand(
      GroupStorage storage, long firstIndex, long lastIndex) {
    Promise<Boolean> result = Promise.promise();
    if (firstIndex > 1 || !storage.snapshots().list().isEmpty()) {
      result.complete(false);
    } else {
      scan(storage, 1, lastIndex, result);
    }
    return result.future();
  }

  private static void scan(GroupStorage storage, long from, long to, Promise<Boolean> result) {
    if (from > to) {
      result.complete(true);
      return;
    }
    GuardedCalls.guarded(() -> storage.read(from, to, SCAN_BYTES))
        .onFailure(result::fail)
        .onSuccess(
            entries -> {
              if (entries.stream().anyMatch(SecondGroup::isOfApplication)) {
                result.complete(false);
              } else {
                scan(storage, from + entries.size(), to, result);
              }
            });
  }

  /** Returns whether a client has written an entry, or the state machine may have seen it. */
  public static boolean isOfApplication(LogEntry entry) {
    return switch (entry.type()) {
      case NO_OP, CONFIGURATION -> false;
      case ENVELOPE -> !Envelope.changesOnlySettings(entry);
      case COMMAND, UNKNOWN -> true;
    };
  }

  /** Returns what a fenced node reports: condition and remedy. */
  public static String advice(String nodeId, String groupId, long claimant) {
    return format(
        "%s has data of a second group '%s', bootstrapped at the addresses of the existing group"
            + " with identity %s. It acknowledges nothing and keeps its data. To rejoin the existing"
            + " group, stop it, move its storage directory away and start it with an empty"
            + " one; writes that the second group acknowledged exist only in the moved directory",
        nodeId, groupId, Origin.text(claimant));
  }
}
