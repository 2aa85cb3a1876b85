package io.vertxraft.testkit.impl.run;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The configurations of a run, read from the commit ledger and the disks rather than from the
 * product's own view of them.
 */
final class MembershipHistory {
  private final SimCluster cluster;
  private final List<MembershipEntry> committed = new ArrayList<>();
  private long readUpTo;

  MembershipHistory(SimCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the committed configuration entries, oldest first. */
  List<MembershipEntry> committed() {
    CommitLedger ledger = cluster.ledger();
    readUpTo = Math.max(readUpTo, ledger.startIndex());
    while (readUpTo < ledger.lastIndex()) {
      readUpTo = ledger.next(readUpTo);
      addIfConfiguration(committed, ledger.entryAt(readUpTo));
    }
    return committed;
  }

  /** Returns the newest committed configuration entry, or {@link MembershipEntry#UNKNOWN}. */
  MembershipEntry newest() {
    List<MembershipEntry> all = committed();
    return all.isEmpty() ? MembershipEntry.UNKNOWN : all.get(all.size() - 1);
  }

  /**
   * Returns whether some nodes are a quorum of counting voters, in the newest committed
   * configuration and in every one that may still be committed. A voter counts only on the disk
   * that the configuration records for it.
   */
  boolean isCountingQuorum(Predicate<SimNode> isAvailable) {
    List<MembershipEntry> possible = new ArrayList<>(List.of(newest()));
    long last = cluster.ledger().lastIndex();
    for (SimNode node : cluster.nodes()) {
      LogChain log = node.log();
      boolean extendsLedger =
          !node.isStranger()
              && log.firstIndex() - 1 <= last
              && last <= log.lastIndex()
              && log.chainHashAt(last) == cluster.ledger().chainHashAt(last);
      for (long index = Math.max(last, cluster.ledger().startIndex()) + 1;
          extendsLedger && index <= log.lastIndex();
          index++) {
        addIfConfiguration(possible, log.entryAt(index));
      }
    }
    return possible.stream()
        .filter(MembershipEntry::isKnown)
        .allMatch(entry -> isCountingQuorum(entry, isAvailable));
  }

  private boolean isCountingQuorum(MembershipEntry entry, Predicate<SimNode> isAvailable) {
    Set<String> counting = new TreeSet<>();
    for (SimNode node : cluster.nodes()) {
      if (isAvailable.test(node) && isOnRecordedDisk(entry, node)) {
        counting.add(node.nodeId());
      }
    }
    Configuration configuration = entry.configuration();
    return isMajority(configuration.voters(), counting)
        && (!configuration.isJoint() || isMajority(configuration.outgoing(), counting));
  }

  /** Returns whether a node is a member and has the disk that the entry records, if any. */
  static boolean isOnRecordedDisk(MembershipEntry entry, SimNode node) {
    MembershipEntry.Member member = entry.member(node.nodeId());
    long directory = node.machine().disk().incarnation();
    return member != null
        && (member.incarnation() == 0 || (directory != 0 && member.matches(directory)));
  }

  private static boolean isMajority(Set<String> voters, Set<String> counting) {
    return voters.stream().filter(counting::contains).count() > voters.size() / 2;
  }

  private static void addIfConfiguration(List<MembershipEntry> entries, LogEntry entry) {
    if (entry.type() == EntryType.CONFIGURATION) {
      entries.add(MembershipCodec.decode(entry));
    }
  }
}
