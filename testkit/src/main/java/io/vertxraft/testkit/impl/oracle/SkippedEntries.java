package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.testkit.impl.LogChain;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * State Machine Safety (I6) for entries that are skipped because every state machine fails on them.
 * The decision to skip must be the first entry of its term, from a leader whose own state machine
 * failed on the entry. While the decision is in a member's log, committed or not, that member does
 * not apply the entry, and takes no snapshot between the two.
 */
public final class SkippedEntries implements Oracle {
  private final OracleContext context;
  private final Map<String, Member> members = new HashMap<>();

  /** Creates the oracle for a run. */
  public SkippedEntries(OracleContext context) {
    this.context = context;
  }

  /** The observed state of a member. */
  private static final class Member {
    /** The decisions in its log, by index. */
    private final TreeMap<Long, Decision> decisions = new TreeMap<>();

    private int life;
    private long stuckIndex;
    private long stuckTerm;
  }

  /**
   * @param index the skipped entry
   * @param sinceNanos when the decision entered the log; work that started at that very instant
   *     could not respect it
   */
  private record Decision(long index, long sinceNanos) {}

  @Override
  public String id() {
    return "I6";
  }

  static boolean isSkip(LogEntry entry) {
    return entry.type() == EntryType.ENVELOPE
        && Envelope.isSkip(entry.encoded(), entry.payloadOffset());
  }

  private Member member(NodeProbe node) {
    Member member = members.computeIfAbsent(node.nodeId(), id -> new Member());
    if (member.life != node.life()) {
      member.life = node.life();
      member.stuckIndex = 0;
    }
    return member;
  }

  @Override
  public void stuck(NodeProbe node, long index, long term) {
    Member member = member(node);
    member.stuckIndex = index;
    member.stuckTerm = term;
    member.decisions.forEach(
        (at, decision) -> {
          if (decision.index == index && decision.sinceNanos < context.nowNanos()) {
            throw context.violation(
                id(),
                "%s applied the command at index %d, which entry %d of its log skips",
                node.nodeId(),
                index,
                at);
          }
        });
  }

  @Override
  public void snapshotSaving(NodeProbe node, long index, long term, long stateHash) {
    member(node)
        .decisions
        .tailMap(index, false)
        .forEach(
            (at, decision) -> {
              if (decision.index <= index && decision.sinceNanos < context.nowNanos()) {
                throw context.violation(
                    id(),
                    "%s saves a snapshot at %d, between the command at %d and entry %d that skips it",
                    node.nodeId(),
                    index,
                    decision.index,
                    at);
              }
            });
  }

  @Override
  public void logChanged(NodeProbe node, long fromIndex) {
    LogChain log = node.log();
    Member member = member(node);
    member.decisions.tailMap(fromIndex, true).clear();
    for (long at = Math.max(fromIndex, log.firstIndex()); at <= log.lastIndex(); at++) {
      LogEntry entry = log.entryAt(at);
      if (isSkip(entry)) {
        Envelope decision = Envelope.of(entry);
        requireDue(node, member, entry, decision);
        member.decisions.put(at, new Decision(decision.sequence(), context.nowNanos()));
      }
    }
  }

  private void requireDue(NodeProbe node, Member member, LogEntry entry, Envelope decision) {
    if (node.log().termAt(entry.index() - 1) == entry.term()) {
      throw failed(node, entry, decision, "is not the first of its term");
    }
    boolean own = node.isLeader() && node.term() == entry.term();
    boolean failedThere =
        member.stuckIndex == decision.sequence() && member.stuckTerm == decision.acknowledged();
    if (own && !failedThere) {
      throw failed(
          node,
          entry,
          decision,
          "was not appended by a leader whose state machine had failed on that command");
    }
  }

  private Violation failed(NodeProbe node, LogEntry entry, Envelope decision, String how) {
    return context.violation(
        id(),
        "the decision at %d in the log of %s to skip %d %s",
        entry.index(),
        node.nodeId(),
        decision.sequence(),
        how);
  }
}
