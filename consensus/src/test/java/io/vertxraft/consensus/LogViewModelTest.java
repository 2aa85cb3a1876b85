package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.TermStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After any sequence of changes, the log view agrees with a plain list of entries. */
class LogViewModelTest {
  private final LogView log = new LogView(1, 0, 0, new long[0], new long[0], Long.MAX_VALUE);

  /** The term at each index, from 0 on. */
  private final List<Long> terms = new ArrayList<>(List.of(0L));

  private int first = 1;
  private long seq;

  private int last() {
    return terms.size() - 1;
  }

  private void append(int count, Random random) {
    for (int i = 0; i < count; i++) {
      terms.add(Math.max(1, terms.get(last()) + random.nextInt(2)));
      log.append(command(last(), terms.get(last())));
    }
    log.markWritten(++seq);
    log.markDurable(seq);
  }

  private void change(Random random) {
    int index = first + random.nextInt(last() - first + 2);
    switch (random.nextInt(4)) {
      case 0 -> {
        log.truncateFrom(index);
        terms.subList(index, terms.size()).clear();
      }
      case 1 -> {
        first = index;
        log.compactTo(first);
      }
      case 2 -> {
        first = last() + 1;
        log.compactTo(first);
      }
      default -> {
        terms.subList(index, terms.size()).clear();
        terms.add(terms.get(last()) + 1);
        first = last() + 1;
        log.restartAfter(last(), Lineage.of(terms.get(last()), last(), 0), MembershipEntry.UNKNOWN);
      }
    }
  }

  private void compare() {
    List<String> actual = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int index = first; index <= last(); index++) {
      long term = terms.get(index);
      LogEntry entry = log.entryIfCached(index);
      actual.add(entry.index() + " " + log.termAt(index) + " " + log.firstIndexOfTermAt(index));
      expected.add(index + " " + term + " " + Math.max(first, terms.indexOf(term)));
    }
    assertThat(actual).isEqualTo(expected);
    assertThat(log.termAt(first - 1)).isEqualTo(terms.get(first - 1));
    assertThat(log.entryIfCached(first - 1)).isNull();
    assertThat(log.cachedBytes()).isEqualTo((long) actual.size() * command(1, 1).encodedBytes());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void entriesAndTermsSurviveTruncationCompactionAndSnapshots(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 30; step++) {
      append(random.nextInt(step % 10 == 9 ? 200 : 12), random);
      compare();
      change(random);
      compare();
    }
  }

  @Test
  void aWriteFromBeforeASnapshotMakesNothingAfterItDurable() {
    IntStream.rangeClosed(1, 5).forEach(index -> log.append(command(index, 1)));
    log.markWritten(1);
    log.restartAfter(3, Lineage.of(2, 3, 0), MembershipEntry.UNKNOWN);
    log.append(command(4, 2));
    log.markWritten(2);

    log.markDurable(1);

    assertThat(log.durableIndex()).isEqualTo(3);
  }

  @Test
  void theNewestTermsAreListedForTheComparisonOfHistories() {
    log.append(command(1, 1));
    assertThat(log.lastTerms()).containsExactly(new TermStart(1, 1));
    assertThat(log.lastIndexWithTermAtMost(0, 1)).isZero();

    IntStream.rangeClosed(2, 70).forEach(index -> log.append(command(index, index)));
    assertThat(log.lastTerms()).hasSize(TermStart.COUNT_MAX).endsWith(new TermStart(70, 70));
  }

  @Test
  void theCacheGrowsInALogThatStartsAtAHighIndex() {
    log.restartAfter(1_000, Lineage.of(1, 1_000, 0), MembershipEntry.UNKNOWN);

    IntStream.rangeClosed(1_001, 1_100).forEach(index -> log.append(command(index, 1)));

    assertThat(log.entryIfCached(1_001).index()).isEqualTo(1_001);
  }

  @Test
  void aRecoveryWithoutStateTakesOnlyTheCompactedEntriesForCommitted() {
    log.restartAfter(3, Lineage.of(1, 3, 0), MembershipEntry.UNKNOWN);
    log.append(command(4, 1));

    assertThat(Recovery.of(new HardState(1, null), log).commitIndex()).isEqualTo(3);
  }

  @Test
  void termsNeverDecrease() {
    TermRuns runs = new TermRuns(new long[] {1}, new long[] {2});

    assertThatThrownBy(() -> runs.append(2, 1))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("after term 2");
  }
}
