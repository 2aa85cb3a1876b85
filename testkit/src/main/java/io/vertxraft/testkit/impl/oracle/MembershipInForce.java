package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.LogChain;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Membership Safety (I11, §6): a node uses the latest configuration in its log, committed or not,
 * and the majorities of consecutive configurations overlap.
 */
public final class MembershipInForce implements Oracle {
  private final OracleContext context;
  private final PerNode<Known> logs = new PerNode<>(Known::new);

  /** The committed configurations, by index. */
  private final TreeMap<Long, Configuration> committed = new TreeMap<>();

  private long committedUpTo;

  /** The entries of forced recoveries, which may follow any configuration. */
  private final Set<Long> forced = new TreeSet<>();

  /** Creates the oracle for a run. */
  public MembershipInForce(OracleContext context) {
    this.context = context;
  }

  private static final class Known {
    private final TreeMap<Long, Configuration> entries = new TreeMap<>();

    /** The configuration that was verified when the log last changed. */
    private Configuration checked;
  }

  @Override
  public String id() {
    return "I11";
  }

  @Override
  public void logChanged(NodeProbe node, long fromIndex) {
    LogChain log = node.log();
    TreeMap<Long, Configuration> entries = logs.of(node).entries;
    logs.of(node).checked = null;
    // A log that is reset by a snapshot keeps none of its earlier entries.
    entries.tailMap(fromIndex <= log.firstIndex() ? 0 : fromIndex, true).clear();
    for (long index = Math.max(fromIndex, log.firstIndex()); index <= log.lastIndex(); index++) {
      LogEntry entry = log.entryAt(index);
      if (entry.type() == EntryType.CONFIGURATION) {
        MembershipEntry membership = MembershipCodec.decode(entry);
        entries.put(index, membership.configuration());
        if (membership.ancestry().continuesAfter() > index) {
          forced.add(index);
        }
      }
    }
  }

  @Override
  public void afterTurn(NodeProbe node) {
    Configuration own = node.configuration();
    if (own == null) {
      return;
    }
    Known known = logs.of(node);
    TreeMap<Long, Configuration> entries = known.entries;
    if (node.commitIndex() > committedUpTo) {
      committedUpTo = node.commitIndex();
      entries.headMap(committedUpTo, true).tailMap(after(committed), true).forEach(this::commit);
    }
    if (own == known.checked) {
      return;
    }
    known.checked = own;
    LogChain log = node.log();
    Map.Entry<Long, Configuration> newest = entries.floorEntry(log.lastIndex());
    if (newest == null || newest.getKey() < log.firstIndex()) {
      // The entry was compacted or never in this log, so it is in a snapshot.
      newest = committed.floorEntry(log.firstIndex() - 1);
    }
    if (newest != null && !newest.getValue().equals(own)) {
      throw context.violation(
          id(),
          "%s uses the configuration %s, but the latest membership entry in its log, at"
              + " index %d, is %s",
          node.nodeId(),
          own,
          newest.getKey(),
          newest.getValue());
    }
  }

  private static long after(SortedMap<Long, Configuration> entries) {
    return entries.isEmpty() ? 0 : entries.lastKey() + 1;
  }

  private void commit(long index, Configuration next) {
    Map.Entry<Long, Configuration> before = committed.lastEntry();
    if (before != null && !forced.contains(index) && !follows(before.getValue(), next)) {
      throw context.violation(id(), "%s at %d cannot follow %s", next, index, before.getValue());
    }
    committed.put(index, next);
  }

  /** Returns whether the transition changes a single voter or uses joint consensus. */
  private static boolean follows(Configuration before, Configuration next) {
    if (before.isJoint()) {
      return !next.isJoint() && next.voters().equals(before.voters());
    }
    if (next.isJoint()) {
      return next.outgoing().equals(before.voters());
    }
    Set<String> differing = new TreeSet<>(before.voters());
    differing.addAll(next.voters());
    Set<String> common = new TreeSet<>(before.voters());
    common.retainAll(next.voters());
    return differing.size() - common.size() <= 1;
  }
}
