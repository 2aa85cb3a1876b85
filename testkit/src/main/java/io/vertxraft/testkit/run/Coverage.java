package io.vertxraft.testkit.run;

import io.vertxraft.consensus.Mark;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.testkit.sim.WorldMark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts how often runs have reached each coverage mark. Not thread-safe. */
public final class Coverage {
  /** A new kind of entry becomes a required mark by itself. Only hosts destroy groups. */
  private static final List<String> ENTRY_MARKS =
      Stream.<Enum<?>>concat(
              Arrays.stream(EntryType.values()), Arrays.stream(Envelope.Kind.values()))
          .filter(kind -> kind != Envelope.Kind.DESTROY)
          .map(Coverage::entryMark)
          .toList();

  private final Map<String, Long> counts = new TreeMap<>();

  /** Creates a coverage in which every mark has the count 0. */
  public Coverage() {
    for (Mark mark : Mark.values()) {
      counts.put(mark.name(), 0L);
    }
    for (WorldMark mark : WorldMark.values()) {
      counts.put(mark.name(), 0L);
    }
    ENTRY_MARKS.forEach(mark -> counts.put(mark, 0L));
  }

  /** Returns the mark for committed entries of an {@link EntryType} or an {@link Envelope.Kind}. */
  static String entryMark(Enum<?> kind) {
    return (kind instanceof EntryType ? "COMMITTED_" : "COMMITTED_ENVELOPE_") + kind.name();
  }

  /** Adds {@code times} to the count of a mark. */
  public void add(String mark, long times) {
    counts.merge(mark, times, Long::sum);
  }

  /** Adds the counts of another run. */
  public void addAll(Coverage other) {
    other.counts.forEach(this::add);
  }

  /** Returns how often a mark was reached. */
  public long count(String mark) {
    return counts.getOrDefault(mark, 0L);
  }

  /** Returns the counts, sorted by mark name. */
  public Map<String, Long> counts() {
    return new TreeMap<>(counts);
  }

  /** Returns the number of marks that were reached. */
  public long reached() {
    return counts.values().stream().filter(count -> count > 0).count();
  }

  /** Returns the marks that a batch of this profile should reach but did not. */
  public List<String> missed(Profile profile) {
    List<String> missed = new ArrayList<>();
    counts.forEach(
        (mark, count) -> {
          boolean reachable =
              (profile.takesSnapshots() || !isAboutSnapshots(mark))
                  && (profile.changesMembers() || !isAboutMembers(mark))
                  && (profile.hasRecoveries() || !isAboutRecoveries(mark))
                  // The entries that distinguish the histories may already be compacted.
                  && (profile == Profile.DEFAULT
                      || !profile.takesSnapshots()
                      || !mark.equals(WorldMark.DISK_OF_ANOTHER_HISTORY_MOUNTED.name()))
                  // These need long runs with snapshots, which are frequent only in other profiles.
                  && (profile != Profile.DEFAULT
                      || !mark.equals(Mark.SNAPSHOT_TOO_OLD_WHEN_INSTALLED.name()))
                  && (profile != Profile.SNAPSHOTS || !isRareElection(mark))
                  && (profile.usesSessions() || !mark.equals(WorldMark.STREAM_ANSWERED.name()));
          boolean isRequired =
              switch (profile) {
                case OPERATIONS -> isAboutOperations(mark);
                case ROLLBACKS -> mark.equals(WorldMark.DISK_OF_ANOTHER_HISTORY_MOUNTED.name());
                case WITNESSES -> isAboutWitnesses(mark);
                default -> reachable && !isAboutOperations(mark) && !isAboutWitnesses(mark);
              };
          if (count == 0 && isRequired && !isTooRare(mark)) {
            missed.add(mark);
          }
        });
    return missed;
  }

  /**
   * Returns whether a mark is too rare to require of a batch. Scripted scenarios cover these:
   *
   * <ul>
   *   <li>A snapshot of a later term than its receiver's: less than once in a thousand runs. The
   *       receiver must miss the new term, yet fetch from a member that has saved a snapshot in it.
   *   <li>A snapshot that replaces a longer, conflicting log: two or three times in a thousand.
   *   <li>A power loss between a snapshot's rename and its fsync: once in a hundred, so either
   *       outcome suffices.
   *   <li>Identifying a group of an earlier release: every run bootstraps a new group.
   *   <li>A non-voter with a higher term than the leader's, which must have lost an election before
   *       its removal.
   * </ul>
   */
  private boolean isTooRare(String mark) {
    return mark.equals(Mark.SNAPSHOT_OF_LATER_TERM.name())
        || mark.equals(Mark.OLD_GROUP_IDENTIFIED.name())
        || mark.equals(Mark.TERM_OF_LEARNER_TAKEN_OVER.name())
        || mark.equals(Mark.SNAPSHOT_OVER_CONFLICT.name())
        || (mark.equals(WorldMark.SNAPSHOT_NAME_LOST.name())
            && isReached(WorldMark.SNAPSHOT_NAME_KEPT))
        || (mark.equals(WorldMark.SNAPSHOT_NAME_KEPT.name())
            && isReached(WorldMark.SNAPSHOT_NAME_LOST));
  }

  /**
   * Returns whether a mark needs an election that two or three of a thousand runs with snapshots
   * have. The default profile, whose batches are longer, requires these marks.
   */
  private static boolean isRareElection(String mark) {
    return mark.equals(Mark.SECOND_FOUNDING_REFUSED.name())
        || mark.equals(Mark.LEARNER_CAMPAIGNED.name());
  }

  private boolean isReached(WorldMark mark) {
    return counts.getOrDefault(mark.name(), 0L) > 0;
  }

  private static boolean isAboutWitnesses(String mark) {
    return mark.startsWith("WITNESS_");
  }

  private static boolean isAboutMembers(String mark) {
    return mark.startsWith("MEMBER")
        || mark.equals(Mark.REMOVED_LEADER_HANDED_OVER.name())
        || mark.equals(Mark.REMOVED_VOTER_CAMPAIGNED.name())
        || mark.equals(Mark.LEARNER_CAMPAIGNED.name());
  }

  private static boolean isAboutRecoveries(String mark) {
    return EnumSet.range(WorldMark.FAULT_AT_FIRST_CONTACT, WorldMark.CHANGED_WITH_WRONG_NODE)
        .stream()
        .anyMatch(each -> each.name().equals(mark));
  }

  private static boolean isAboutOperations(String mark) {
    return ENTRY_MARKS.contains(mark)
        || EnumSet.range(WorldMark.BACKUP_COMPLETED, WorldMark.SERVED_UNDER_LOAD).stream()
            .anyMatch(each -> each.name().equals(mark));
  }

  private static boolean isAboutSnapshots(String mark) {
    return mark.contains("SNAPSHOT")
        || mark.equals(Mark.LOG_COMPACTED.name())
        || mark.equals(Mark.APPEND_BELOW_LOG.name());
  }
}
