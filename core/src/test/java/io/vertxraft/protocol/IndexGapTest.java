package io.vertxraft.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotManifest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of different releases must compute the same gap, and read each other's records of it. */
class IndexGapTest {
  private static final SnapshotManifest BACKUP =
      new SnapshotManifest(
          "former", "g", 100, 2, 3, Configuration.of(Set.of("f")), Buffer.buffer(), 0, List.of());

  @ParameterizedTest
  @CsvSource({
    "restored/g/100, 32695843720334, 31181186",
    "42, 23535660991674, 22445355",
    "köln/default/1, 23057644246113, 21989483"
  })
  void theGapOfANameIsFixed(String successor, long indexes, long terms) {
    assertThat(IndexGap.afterRestore(successor)).isEqualTo(indexes);
    assertThat(IndexGap.terms(indexes)).isEqualTo(terms);
  }

  @Test
  void similarNamesGetDistantGapsWithinTheRange() {
    TreeSet<Long> gaps = new TreeSet<>();
    for (int i = 0; i < 20; i++) {
      gaps.add(IndexGap.afterRestore("restored-" + i));
    }

    assertThat(gaps).hasSize(20);
    assertThat(gaps.first()).isGreaterThanOrEqualTo(1L << 44);
    assertThat(gaps.last()).isLessThan(1L << 45);
    assertThat(gaps.tailSet(gaps.first(), false)).allMatch(gap -> gap - gaps.lower(gap) > 1L << 28);
  }

  @Test
  void aRestoreContinuesAboveSevenForcedRecoveriesAfterItsBackup() {
    for (int i = 0; i < 100; i++) {
      long forced = IndexGap.afterForcedRecovery(i);

      assertThat(forced).isGreaterThanOrEqualTo(IndexGap.INDEXES_MIN);
      assertThat(IndexGap.afterRestore("shop" + i))
          .isGreaterThan(7 * forced + IndexGap.INDEXES_MIN);
    }
  }

  @Test
  void anImportIsLabelledBeyondTheGapOfItsNewGroup() {
    SnapshotManifest imported = BACKUP.restoredAs("restored", "g", Set.of("n1"));

    assertThat(imported.lastIndex()).isEqualTo(100 + 32695843720334L);
    assertThat(imported.skippedIndexes()).isEqualTo(32695843720334L);
    assertThat(imported.term()).isEqualTo(3 + 31181186);
    assertThat(imported.lastTerm()).isEqualTo(2);
    assertThat(imported.membership().isKnown()).isFalse();
  }

  @Test
  void theBackupOfAnImportCarriesBothGaps() {
    SnapshotManifest twice =
        BACKUP.restoredAs("one", "g", Set.of("n1")).restoredAs("two", "g", Set.of("n1"));

    assertThat(twice.lastIndex() - twice.skippedIndexes()).isEqualTo(100);
  }

  @Test
  void onlyAManifestWithAGapHasTheFormatThatEarlierReleasesRefuse() {
    SnapshotManifest imported = BACKUP.restoredAs("restored", "g", Set.of("n1"));

    assertThat(BACKUP.encode().toString()).containsPattern("^\\D+ 1 ").doesNotContain("skipped");
    assertThat(imported.encode().toString())
        .containsPattern("^\\D+ 2 ")
        .contains("\"skippedIndexes\":32695843720334");
    assertThat(SnapshotManifest.decode(BACKUP.encode())).isEqualTo(BACKUP);
    assertThat(SnapshotManifest.decode(imported.encode())).isEqualTo(imported);
    assertThat(imported.withFiles(List.of())).isEqualTo(imported);
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 100})
  void aManifestCannotSkipMoreThanItsIndexes(long skipped) {
    assertThatThrownBy(
            () ->
                new SnapshotManifest(
                    "c",
                    "g",
                    100,
                    2,
                    3,
                    BACKUP.configuration(),
                    Buffer.buffer(),
                    0,
                    List.of(),
                    MembershipEntry.UNKNOWN,
                    skipped))
        .hasMessageContaining("cannot skip");
  }

  @Test
  void theEndOfTheGapFollowsTheBytesThatEarlierReleasesRead() {
    MembershipEntry.Member survivor = MembershipEntry.Member.voter("n1", 5, "h", 1, 1);
    MembershipEntry without = MembershipEntry.UNKNOWN.beginningAnew(6, 7, survivor);
    MembershipEntry with = MembershipEntry.UNKNOWN.beginningAnew(6, 7, survivor, (1L << 40) + 2);
    HexFormat hex = HexFormat.of();

    assertThat(hex.formatHex(MembershipCodec.encode(with)))
        .isEqualTo(hex.formatHex(MembershipCodec.encode(without)) + "0000010000000002");
    for (MembershipEntry entry : List.of(without, with)) {
      assertThat(MembershipCodec.decode(ByteBuffer.wrap(MembershipCodec.encode(entry))))
          .isEqualTo(entry);
    }
    assertThat(with.ended(MembershipEntry.Outcome.DONE, "").ancestry()).isEqualTo(with.ancestry());
  }
}
