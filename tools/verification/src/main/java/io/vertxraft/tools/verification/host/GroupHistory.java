package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.oracle.AckDurability;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.oracle.CommitSafety;
import io.vertxraft.testkit.impl.oracle.DurableBeforeSend;
import io.vertxraft.testkit.impl.oracle.DurableKnown;
import io.vertxraft.testkit.impl.oracle.ElectedByMajority;
import io.vertxraft.testkit.impl.oracle.ElectionSafety;
import io.vertxraft.testkit.impl.oracle.LeaderAppendOnly;
import io.vertxraft.testkit.impl.oracle.LeaderCompleteness;
import io.vertxraft.testkit.impl.oracle.LeaseExclusivity;
import io.vertxraft.testkit.impl.oracle.LogMatching;
import io.vertxraft.testkit.impl.oracle.MembershipInForce;
import io.vertxraft.testkit.impl.oracle.OneVotePerTerm;
import io.vertxraft.testkit.impl.oracle.OracleSuite;
import io.vertxraft.testkit.impl.oracle.ReplicaEquality;
import io.vertxraft.testkit.impl.oracle.SnapshotContent;
import io.vertxraft.testkit.impl.oracle.StateMachineSafety;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The oracles of one group and what it has committed. A group that reuses an id has a history of
 * its own.
 */
final class GroupHistory {
  private final String groupId;
  private final long identity;
  private final Map<String, ReplicaProbe> probes = new LinkedHashMap<>();
  private final OracleSuite oracles;
  private MembershipEntry membership = MembershipEntry.UNKNOWN;
  private int initialVoters;
  private long destroyedAt;
  private long scanned;

  /** The log index of each applied command, by the hash of its payload. */
  private final Map<Long, Long> applied = new HashMap<>();

  GroupHistory(
      SimLoop loop, String groupId, long identity, List<String> nodeIds, Configuration initial) {
    this.groupId = groupId;
    this.identity = identity;
    nodeIds.forEach(id -> probes.put(id, new ReplicaProbe(id, this)));
    oracles = new OracleSuite(loop.seed(), loop::nowNanos, List.copyOf(probes.values()), initial);
    OneVotePerTerm votes = new OneVotePerTerm(oracles);
    oracles
        .add(new ElectionSafety(oracles))
        .add(votes)
        .add(new ElectedByMajority(oracles, votes))
        .add(new LeaderAppendOnly(oracles))
        .add(new LogMatching(oracles))
        .add(new LeaderCompleteness(oracles))
        .add(new CommitSafety(oracles))
        .add(new MembershipInForce(oracles))
        .add(new StateMachineSafety(oracles))
        .add(new AckDurability(oracles))
        .add(new DurableBeforeSend(oracles))
        .add(new DurableKnown(oracles))
        .add(new LeaseExclusivity(oracles))
        .add(new SnapshotContent(oracles))
        .add(new ReplicaEquality(oracles));
  }

  String groupId() {
    return groupId;
  }

  long identity() {
    return identity;
  }

  OracleSuite oracles() {
    return oracles;
  }

  ReplicaProbe probe(String nodeId) {
    return probes.get(nodeId);
  }

  /** Returns the number of voters in the first committed membership. */
  int initialVoters() {
    return initialVoters;
  }

  /** Returns the latest committed membership. */
  MembershipEntry membership() {
    scan();
    return membership;
  }

  /** Returns the index of the committed entry that destroys the group, or 0. */
  long destroyedAt() {
    scan();
    return destroyedAt;
  }

  /**
   * Returns whether the group has started and is not destroyed. That can end at any time, even
   * after the faults: the registry finishes a destruction whose caller has crashed.
   */
  boolean isLive() {
    return destroyedAt() == 0 && membership().isKnown();
  }

  /** Records a destruction that has no entry, such as a forced one. */
  void discard() {
    destroyedAt = destroyedAt() == 0 ? Long.MAX_VALUE : destroyedAt;
  }

  void applied(long payloadHash, long index) {
    applied.putIfAbsent(payloadHash, index);
  }

  /** Returns where a command was applied, or -1. */
  long indexOf(long payloadHash) {
    return applied.getOrDefault(payloadHash, -1L);
  }

  private void scan() {
    CommitLedger ledger = oracles.ledger();
    while (scanned < ledger.lastIndex()) {
      scanned = ledger.next(scanned);
      LogEntry entry = ledger.entryAt(scanned);
      if (entry.type() == EntryType.CONFIGURATION) {
        membership = MembershipCodec.decode(entry);
        initialVoters =
            initialVoters > 0 ? initialVoters : membership.configuration().voters().size();
      } else if (destroyedAt == 0 && isDestruction(entry)) {
        destroyedAt = scanned;
      }
    }
  }

  private static boolean isDestruction(LogEntry entry) {
    return entry.type() == EntryType.ENVELOPE && Envelope.of(entry).kind() == Envelope.Kind.DESTROY;
  }

  @Override
  public String toString() {
    return format("group %s (%016x)", groupId, identity);
  }
}
