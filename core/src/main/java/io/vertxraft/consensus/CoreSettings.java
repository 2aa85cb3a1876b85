package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import java.util.Map;

/**
 * The fixed parameters of a {@link RaftCore}.
 *
 * @param groupId the group, part of each entry's checksum
 * @param nodeId this member
 * @param configuration the members of the group, as long as its log does not say who they are
 * @param members the same with all that the log says of them when the group is founded
 * @param mayBootstrap whether this node may help to create the group while its log is empty
 * @param priorities how much each member is wanted as leader, see {@link Priorities}; 1 for a
 *     member that is not mentioned
 * @param electionTimeoutNanos shortest wait before a campaign; the longest is half as long again
 * @param heartbeatNanos time between heartbeats
 * @param clockDriftMaxPercent how much faster the clock of one member may run than that of another
 * @param transferTimeoutNanos time for the target of a transfer to catch up
 * @param storageStallNanos a leader whose storage does not finish a write for so long hands over
 * @param appendEntriesMax entries per AppendEntries
 * @param appendBytesMax bytes of entries per AppendEntries; one entry is always allowed
 * @param inflightMessagesMax unanswered AppendEntries per follower
 * @param inflightBytesMax unanswered bytes of entries per follower; one message is always allowed
 * @param probe a test's window, {@link Probe#NONE} in production
 */
public record CoreSettings(
    String groupId,
    String nodeId,
    Configuration configuration,
    List<MembershipEntry.Member> members,
    boolean mayBootstrap,
    Map<String, Integer> priorities,
    long electionTimeoutNanos,
    long heartbeatNanos,
    int clockDriftMaxPercent,
    long transferTimeoutNanos,
    long storageStallNanos,
    int appendEntriesMax,
    int appendBytesMax,
    int inflightMessagesMax,
    long inflightBytesMax,
    Probe probe) {

  /** Copies members and priorities. */
  public CoreSettings {
    members = List.copyOf(members);
    priorities = Map.copyOf(priorities);
  }

  /** Settings of a member that needs nobody's address. */
  public CoreSettings(
      String groupId,
      String nodeId,
      Configuration configuration,
      Map<String, Integer> priorities,
      long electionTimeoutNanos,
      long heartbeatNanos,
      int clockDriftMaxPercent,
      long transferTimeoutNanos,
      long storageStallNanos,
      int appendEntriesMax,
      int appendBytesMax,
      int inflightMessagesMax,
      long inflightBytesMax,
      Probe probe) {
    this(
        groupId,
        nodeId,
        configuration,
        List.of(),
        true,
        priorities,
        electionTimeoutNanos,
        heartbeatNanos,
        clockDriftMaxPercent,
        transferTimeoutNanos,
        storageStallNanos,
        appendEntriesMax,
        appendBytesMax,
        inflightMessagesMax,
        inflightBytesMax,
        probe);
  }

  /**
   * Returns for how long a leader may rely on a promise, counted from when it sent the heartbeat:
   * the length of the promise on the fastest clock.
   */
  long leaseNanos(long promiseNanos) {
    return promiseNanos * 100 / (100 + clockDriftMaxPercent);
  }
}
