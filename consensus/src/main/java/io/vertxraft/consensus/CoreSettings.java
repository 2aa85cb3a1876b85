package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a {@link RaftCore}.
 *
 * @param groupId the group, part of each entry's checksum
 * @param nodeId the local member
 * @param configuration the configuration to use until the log contains one
 * @param members the initial members, as the first entry of a new group records them
 * @param priorities election priorities by node id, see {@link Priorities}; an unlisted member has
 *     the priority in the log, or else 1
 * @param electionTimeout minimum wait before a campaign; the maximum is 1.5 times that
 * @param heartbeatNanos heartbeat interval
 * @param clockDriftMaxPercent how much faster one member's clock may run than another's
 * @param transferTimeoutNanos time for the target of a leadership transfer to catch up
 * @param storageStallNanos a leader steps down if its storage completes no pending write for this
 *     long; 0 for two election timeouts
 * @param appendEntriesMax entries per AppendEntries
 * @param appendBytesMax bytes of entries per AppendEntries; one entry is always allowed
 * @param inflightMessagesMax AppendEntries in flight per follower
 * @param inflightBytesMax bytes of entries in flight per follower; one message is always allowed
 * @param probe the test hook; {@link Probe#NONE} in production
 */
public record CoreSettings(
    String groupId,
    String nodeId,
    Configuration configuration,
    List<MembershipEntry.Member> members,
    Map<String, Integer> priorities,
    ElectionTimeout electionTimeout,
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

  /** Creates settings without member addresses. */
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
        priorities,
        new ElectionTimeout(electionTimeoutNanos),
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

  /** Returns the current election timeout. */
  public long electionTimeoutNanos() {
    return electionTimeout.nanos();
  }

  @Override
  public long storageStallNanos() {
    return storageStallNanos == 0 ? 2 * electionTimeoutNanos() : storageStallNanos;
  }

  /**
   * Returns how long a leader may rely on a promise, counted from the sending of the heartbeat.
   * This is the duration of the promise on the fastest permitted clock.
   */
  long leaseNanos(long promiseNanos) {
    return promiseNanos * 100 / (100 + clockDriftMaxPercent);
  }
}
