package io.vertxraft.runtime.hosting;

import io.vertxraft.NodeState;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.MembershipEntry;
import java.util.List;

/**
 * An immutable summary of a replica for its host, which runs on another context.
 *
 * @param state RUNNING also while the replica is joining or removed; see {@code configuration}
 * @param identity the group's identity, or 0 if it is not known
 * @param leaderId the leader, or null if none is known
 * @param leads whether this replica is the leader
 * @param ready whether it leads and has applied an entry of its term
 * @param configuration the configuration in force, which may be uncommitted or unknown
 * @param committed the newest configuration that is known to be committed
 * @param committedIndex the index of that configuration
 * @param commitIndex the commit index, which is refreshed only once per heartbeat interval on a
 *     leader and once per election timeout on a follower
 * @param lagging on a leader, the followers that are silent, corrupt or not catching up in time;
 *     refreshed likewise
 * @param replaying the members that are known to load a snapshot or replay their log: this one, and
 *     on a leader its followers, refreshed likewise
 * @param failure why the replica has failed, or null
 * @param shortage why its disk accepts no entries, or null
 * @param hasOlderFormat whether it supports a newer format version than it has applied
 * @param readOnly whether it has applied read-only mode
 * @param isolated whether its state has diverged, so that it must not lead
 * @param divergence how its state differs from that of other members, or null
 * @param lineage the last terms of its log
 * @param hasConflict whether a peer has another history
 * @param isBehind whether it is an older copy, and lacks entries that it has acknowledged
 * @param bytes the size of its newest snapshot and of the entries that it has applied since
 */
public record ReplicaView(
    NodeState state,
    long identity,
    long incarnation,
    long term,
    String leaderId,
    boolean leads,
    boolean ready,
    boolean quiescent,
    MembershipEntry configuration,
    MembershipEntry committed,
    long committedIndex,
    long commitIndex,
    List<String> lagging,
    List<String> replaying,
    String failure,
    String shortage,
    boolean hasOlderFormat,
    boolean readOnly,
    boolean isolated,
    String divergence,
    Lineage lineage,
    boolean hasConflict,
    boolean isBehind,
    long bytes) {
  /** The view of a replica that has not started yet. */
  public static final ReplicaView STARTING =
      new ReplicaView(
          NodeState.STARTING,
          0,
          0,
          0,
          null,
          false,
          false,
          false,
          MembershipEntry.UNKNOWN,
          MembershipEntry.UNKNOWN,
          0,
          0,
          List.of(),
          List.of(),
          null,
          null,
          false,
          false,
          false,
          null,
          Lineage.NONE,
          false,
          false,
          0);

  /** Returns the view after the replica has stopped or failed. */
  public ReplicaView ended(NodeState end, String why) {
    return new ReplicaView(
        end,
        identity,
        incarnation,
        term,
        null,
        false,
        false,
        false,
        configuration,
        committed,
        committedIndex,
        commitIndex,
        List.of(),
        List.of(),
        why,
        null,
        false,
        readOnly,
        isolated,
        null,
        lineage,
        hasConflict,
        isBehind,
        bytes);
  }
}
