package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.Room;
import java.util.Locale;

/** Creates the rejections that several components share. */
public final class Rejections {
  private Rejections() {}

  /** Returns the rejection of a call to a group that has been destroyed. */
  public static Rejected destroyed(String groupId) {
    return new Rejected(
        Rejected.Reason.GROUP_DESTROYED,
        format("group '%s' was destroyed: use another group, or create it again", groupId),
        null);
  }

  /**
   * Returns the rejection of a command that has met an {@link OutOfMemoryError} before the log.
   * Clients do not retry it, because the command itself may exhaust the heap.
   */
  public static Rejected outOfMemory(String nodeId) {
    return new Rejected(
        Rejected.Reason.TOO_LARGE,
        format(
            "%s has run out of memory while it prepared the command, which was not applied: make"
                + " the command need less memory, or raise -Xmx and send it again",
            nodeId),
        null);
  }

  /** Returns the rejection of an ordered command whose predecessor is not in the log. */
  public static Rejected outOfOrder() {
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        "the leader has not received the preceding command yet; retry both",
        null);
  }

  /**
   * Returns the rejection of a command that cannot be appended in the term that it requires.
   *
   * @param wantedTerm the term that the command requires
   * @param term this member's current term
   */
  public static Rejected otherTerm(String nodeId, long wantedTerm, long term, String leaderId) {
    return wantedTerm < term
        ? termEnded(
            format("term %d has ended, %s is in term %d", wantedTerm, nodeId, term), leaderId)
        : new Rejected(
            Rejected.Reason.NOT_LEADER,
            format("%s knows of no leader of term %d, it is in term %d", nodeId, wantedTerm, term),
            leaderId);
  }

  /**
   * Converts {@code NOT_LEADER} from the leader of a command's required term to {@code TERM_ENDED},
   * because a leader that has stepped down never leads the same term again.
   */
  public static RaftException inTerm(long wantedTerm, RaftException refusal) {
    boolean over =
        wantedTerm > 0
            && refusal instanceof Rejected rejected
            && rejected.reason() == Rejected.Reason.NOT_LEADER;
    return over
        ? termEnded(
            format("term %d no longer has a leader: %s", wantedTerm, refusal.getMessage()),
            refusal.leaderId())
        : refusal;
  }

  private static Rejected termEnded(String message, String leaderId) {
    return new Rejected(
        Rejected.Reason.TERM_ENDED, message + "; the command is not applied", leaderId);
  }

  /** Returns the rejection of a request that needs a leader, with advice for the member's state. */
  public static Rejected notLeader(MemberContext parts) {
    RaftOptions options = parts.options();
    RaftCore core = parts.core();
    String self = core.nodeId();
    if (CurrentMembers.isRemoved(options, core)) {
      MembershipEntry newest = core.log().memberships().inForce();
      MembershipEntry.Member own = newest.member(self);
      // A node that was down during its removal has no entry for it.
      boolean isLogged = own == null || newest.hasLeft(own);
      String version = isLogged ? format(" (version %d)", newest.change().version()) : "";
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format("%s was removed%s: close it, or add it again", self, version),
          core.leaderId());
    }
    if (core.leaderId() == null && CurrentMembers.state(options, core) == NodeState.WAITING) {
      Member own = CurrentMembers.self(options);
      String address = MembershipEntry.Member.address(own.getHost(), own.getPort());
      // A shell would expand the brackets of an IPv6 address.
      String argument =
          String.format(Locale.ROOT, address.startsWith("[") ? "'%s=%s'" : "%s=%s", self, address);
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format(
              "%s belongs to no group yet: run `raftctl members add %s` against a member's console",
              self, (core.witnesses().isLocal() ? "--witness " : "") + argument),
          null);
    }
    if (core.eligibility().isFenced()) {
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format(
              "%s belongs to a second group and accepts nothing: see its alarm %s",
              self, RaftAlarm.SECOND_GROUP),
          null);
    }
    // A host creates its groups itself.
    if (!parts.shared().isHosted() && core.bootstrap().awaitsPermit()) {
      return new Rejected(Rejected.Reason.NOT_LEADER, parts.bootstrap().advice(), null);
    }
    if (core.witnesses().isLocal()) {
      String leaderId = core.isLeader() ? null : core.witnesses().servingLeader();
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format(
              "%s is a witness, and has no state: use %s",
              self, leaderId == null ? "a data member" : leaderId),
          leaderId);
    }
    if (core.leaderId() != null && core.witnesses().servingLeader() == null) {
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format(
              "the witness %s leads until a data member has caught up: try again later",
              core.leaderId()),
          null);
    }
    return notLeader(self, core.leaderId());
  }

  /**
   * Returns the rejection of a read by a member that has no current state.
   *
   * @param activity what the member does instead, unless it has no group
   */
  public static Rejected recovering(MemberContext parts, String activity) {
    RaftCore core = parts.core();
    return new Rejected(
        Rejected.Reason.RECOVERING,
        core.handshake().isNew() && core.leaderId() == null
            ? notLeader(parts).getMessage()
            : core.nodeId() + " " + activity,
        core.leaderId());
  }

  /** Returns why a data member accepts no entries for lack of disk space. */
  public static String shortage(Room room, String nodeId) {
    return room.low()
        ? room.reason()
        : format(
            "the remaining disk space of %s is reserved for a snapshot, after which writes resume: enlarge the volume if this recurs",
            nodeId);
  }

  /** Returns the rejection of a command that needs a witness whose log is full. */
  public static Rejected fullWitness(String witness) {
    return new Rejected(
        Rejected.Reason.STORAGE_FULL,
        format(
            "the quorum needs the witness %s, which has reached witnessLogBytesMax or has a full disk: start or replace the data member that is missing",
            witness),
        null);
  }

  /** Returns the rejection of a member that serves nothing from its state. */
  public static Rejected isolated(RaftCore core) {
    return new Rejected(
        Rejected.Reason.DIVERGED,
        format(
            "the state of %s differs from the majority's or is being repaired (alarm %s): use another member",
            core.nodeId(), RaftAlarm.STATE_DIVERGED),
        core.isLeader() ? null : core.leaderId());
  }

  public static Rejected notLeader(String nodeId, String leaderId) {
    String hint =
        leaderId == null ? "no leader is known; try again later" : "the leader is " + leaderId;
    return new Rejected(Rejected.Reason.NOT_LEADER, nodeId + " does not lead, " + hint, leaderId);
  }
}
