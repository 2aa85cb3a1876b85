package io.vertxraft.testkit.impl.run;

import io.vertxraft.consensus.Mark;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.run.Profile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts how often runs have reached each coverage mark. Not thread-safe. */
public final class Coverage {
  /** A new kind of entry becomes a required mark by itself. Only hosts destroy groups. */
  static final List<String> ENTRY_MARKS =
      Stream.<Enum<?>>concat(
              Arrays.stream(EntryType.values()), Arrays.stream(Envelope.Kind.values()))
          .filter(kind -> kind != Envelope.Kind.DESTROY)
          .map(Coverage::entryMark)
          .toList();

  /** One run in a hundred loses power before a snapshot's rename is durable, so either suffices. */
  private static final List<String> RENAME_OUTCOMES =
      List.of(WorldMark.SNAPSHOT_NAME_KEPT.name(), WorldMark.SNAPSHOT_NAME_LOST.name());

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
    List<String> missed = new ArrayList<>(RequiredMarks.of(profile));
    missed.removeIf(mark -> count(mark) != 0);
    if (!missed.containsAll(RENAME_OUTCOMES)) {
      missed.removeAll(RENAME_OUTCOMES);
    }
    return missed;
  }
}
