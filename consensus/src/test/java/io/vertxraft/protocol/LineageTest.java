package io.vertxraft.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.Lineage.Term;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The format of lineages, and what their comparison says about the logs. */
class LineageTest {
  private final SplittableRandom random = new SplittableRandom(90);

  @Test
  void theFormatIsUnchanged() {
    Lineage lineage = Lineage.of(List.of(new Term(1, 1, 0), new Term(3, 301, -2)));
    String golden = "01" + "01010000000000000000" + "02ac02fffffffffffffffe";

    assertThat(HexFormat.of().formatHex(lineage.encode())).isEqualTo(golden);
    assertThat(Lineage.decode(HexFormat.of().parseHex(golden))).isEqualTo(lineage);
    assertThat(Lineage.decode(new byte[] {2, 9, 9})).isEqualTo(Lineage.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "00",
        "0101",
        "0100010000000000000000",
        "01ffffffffffffffffff01010000000000000000"
      })
  void malformedBytesAreRefused(String hex) {
    assertThatThrownBy(() -> Lineage.decode(HexFormat.of().parseHex(hex)))
        .isInstanceOf(CorruptEntryException.class);
  }

  @Test
  void onlyTheLastTermsAreKept() {
    Lineage lineage =
        Lineage.of(LongStream.rangeClosed(1, 1_030).mapToObj(n -> new Term(n, 2 * n, n)).toList());
    LogHistory history = new LogHistory(lineage, 3_000, 0);

    assertThat(lineage.terms()).hasSize(Lineage.TERMS_MAX);
    assertThat(lineage.idAt(15)).isEqualTo(7);
    assertThat(history.hasForgotten(13)).isTrue();
    assertThat(history.hasForgotten(14)).isFalse();
    assertThat(new LogHistory(Lineage.of(7, 14, 0), 20, 0).hasForgotten(13)).isFalse();
  }

  @Test
  void theForkIndexIsTheFirstDifferenceOfTwoRandomLogs() {
    for (int round = 0; round < 2_000; round++) {
      List<Term> common = extended(List.of());
      List<Term> one = extended(common);
      List<Term> other = extended(common);
      int same = 0;
      while (same < Math.min(one.size(), other.size()) && one.get(same).equals(other.get(same))) {
        same++;
      }
      long fork = same < Math.min(one.size(), other.size()) ? same + 1 : LogHistory.NO_FORK;

      assertThat(history(one, 0).forkIndex(history(other, 0))).isEqualTo(fork);
      // A lineage that has dropped terms may find the fork later, but never invents one.
      int dropped = random.nextInt(3);
      assertThat(history(one, dropped).forkIndex(history(other, 0)))
          .isGreaterThanOrEqualTo(fork)
          .isEqualTo(history(other, 0).forkIndex(history(one, dropped)));
    }
  }

  @ParameterizedTest
  @CsvSource({"4, 9, false", "5, 55, false", "5, 0, false", "5, 56, true", "6, 9, true"})
  void anEntryBeforeALineageDiffersIfItsTermCannotPrecede(long term, long id, boolean differs) {
    LogHistory compacted = new LogHistory(Lineage.of(5, 100, 55), 100, 100);

    assertThat(new LogHistory(Lineage.of(term, 10, id), 10, 10).isDivergedFrom(compacted))
        .isEqualTo(differs);
  }

  /** Returns a log, as the term of each entry, with some more entries. */
  private List<Term> extended(List<Term> start) {
    List<Term> log = new ArrayList<>(start);
    for (int left = random.nextInt(6); left > 0; left--) {
      Term last = log.isEmpty() ? new Term(0, 0, 0) : log.get(log.size() - 1);
      boolean goesOn = !log.isEmpty() && random.nextBoolean();
      log.add(
          goesOn
              ? last
              : new Term(last.term() + random.nextInt(1, 3), log.size() + 1L, random.nextLong()));
    }
    return log;
  }

  private static LogHistory history(List<Term> log, int dropped) {
    return new LogHistory(
        Lineage.of(log.stream().distinct().skip(dropped).toList()), log.size(), 0);
  }
}
