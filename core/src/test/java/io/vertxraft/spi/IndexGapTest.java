package io.vertxraft.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All members of a successor group skip the same indexes, and later successors continue higher. */
class IndexGapTest {
  private static final SnapshotManifest BACKUP =
      new SnapshotManifest(
          "former", "g", 100, 2, 3, Configuration.of(Set.of("f")), Buffer.buffer(), 0, List.of());

  private static final long GAP = 9140659723843L;
  private static final long NOW_MS = 1_800_000_000_000L;

  private static SnapshotManifest restored(SnapshotManifest backup, String cluster, long nowMs) {
    return backup.restoredAs(cluster, "g", Set.of("n1"), nowMs);
  }

  private static SnapshotManifest backup(String sessions, String content, long term, long atMs) {
    List<SnapshotFile> files = List.of(new SnapshotFile("state", 1, content.repeat(64)));
    return new SnapshotManifest(
        "former", "g", 100, 2, term, BACKUP.configuration(), Buffer.buffer(sessions), atMs, files);
  }

  @Test
  void similarNamesGetDistantGapsWithinTheRange() {
    TreeSet<Long> gaps = new TreeSet<>();
    for (int i = 0; i < 20; i++) {
      gaps.add(IndexGap.afterRestore("restored-" + i));
    }

    assertThat(gaps).hasSize(20);
    assertThat(gaps.first()).isGreaterThanOrEqualTo(8 * IndexGap.INDEXES_MIN);
    assertThat(gaps.last()).isLessThan(9 * IndexGap.INDEXES_MIN);
    assertThat(gaps.tailSet(gaps.first(), false)).allMatch(gap -> gap - gaps.lower(gap) > 1L << 24);
  }

  @Test
  void theContentOfABackupIdentifiesItsImport() {
    long index = restored(backup("s", "a", 3, 0), "c", NOW_MS).lastIndex();

    assertThat(restored(backup("s", "b", 3, 0), "c", NOW_MS).lastIndex()).isNotEqualTo(index);
    assertThat(restored(backup("t", "a", 3, 0), "c", NOW_MS).lastIndex()).isNotEqualTo(index);
    assertThat(restored(backup("s", "a", 4, 9), "c", NOW_MS + 1).lastIndex())
        .as("the same state, saved by another member and imported later")
        .isEqualTo(index);
  }

  @Test
  void aLaterRestoreHasAHigherTermAndFloorInEveryGeneration() {
    SnapshotManifest monday = BACKUP;
    long nowMs = NOW_MS;
    long counter = 0;
    for (int generation = 1; generation <= 40; generation++) {
      SnapshotManifest first = restored(later(monday), "first" + generation, nowMs += 1_000);
      SnapshotManifest second = restored(monday, "second" + generation, nowMs += 1_000);
      long floor = IndexGap.counterFloor(second.term());

      assertThat(second.term()).isEqualTo(first.term() + 1_000);
      assertThat(floor).isEqualTo(IndexGap.counterFloor(first.term()) + 512_000);
      assertThat(floor - IndexGap.INDEXES_MIN)
          .as("the floor, not the gap, decides the counter")
          .isGreaterThan(counter + second.lastIndex() - monday.lastIndex());
      counter = floor;
      monday = second;
    }
    assertThat(16 * counter).as("a revision of RaftApp").isLessThan(1L << 53);
  }

  /** Returns a backup of the same group, many entries and elections later. */
  private static SnapshotManifest later(SnapshotManifest backup) {
    long term = backup.term() + 100;
    return new SnapshotManifest(
        "former",
        "g",
        backup.lastIndex() + 1_000_000,
        term,
        term,
        backup.configuration(),
        Buffer.buffer(),
        0,
        List.of());
  }

  @Test
  void backupsFromBeforeAndAfterALateGapAreOrderedByTheTimeOfTheirRestore() {
    long gapEnd = 100 + IndexGap.afterForcedRecovery(7);
    MembershipEntry.Member survivor = MembershipEntry.Member.voter("f", 5, "h", 1, 1);
    MembershipEntry forced = MembershipEntry.UNKNOWN.beginningAnew(6, 7, survivor, gapEnd);
    LongFunction<SnapshotManifest> backupAt =
        index ->
            new SnapshotManifest(
                "former",
                "g",
                index,
                2,
                3,
                forced.configuration(),
                Buffer.buffer(),
                0,
                List.of(),
                forced);

    SnapshotManifest first = restored(backupAt.apply(gapEnd + 5), "first", NOW_MS);
    SnapshotManifest second = restored(backupAt.apply(105), "second", NOW_MS + 1);

    assertThat(second.term()).isEqualTo(first.term() + 1);
    assertThat(second.lastIndex()).isGreaterThan(gapEnd + 7 * IndexGap.INDEXES_MIN);
  }

  @Test
  void aClockThatIsBehindDoesNotShrinkTheGap() {
    SnapshotManifest backup = restored(BACKUP, "one", NOW_MS);

    SnapshotManifest imported = restored(backup, "two", 0);

    assertThat(imported.lastIndex()).isEqualTo(restored(backup, "two", NOW_MS).lastIndex());
    assertThat(imported.term()).isGreaterThan(backup.term() + 8_000_000);
  }

  @Test
  void termsThatNoClockHasSetHaveNoFloor() {
    assertThat(IndexGap.counterFloor(1)).isZero();
    assertThat(IndexGap.counterFloor(1_000 * IndexGap.terms(1L << 45))).isZero();
  }

  @Test
  void aRestoreContinuesAboveSevenForcedRecoveriesAfterItsBackup() {
    for (int i = 0; i < 100; i++) {
      long forced = IndexGap.afterForcedRecovery(i);

      assertThat(forced).isGreaterThanOrEqualTo(IndexGap.INDEXES_MIN);
      assertThat(IndexGap.afterRestore("shop" + i))
          .isGreaterThan(7 * forced + IndexGap.INDEXES_MIN / 8);
      long backupIndex = IndexGap.INDEXES_MIN / 100 * i;
      assertThat(IndexGap.restoredTerm(backupIndex, NOW_MS + 1))
          .isGreaterThan(IndexGap.recoveredTerm(backupIndex + 6 * forced, NOW_MS));
    }
  }

  @Test
  void anImportIsLabelledBeyondTheGapOfItsNewGroup() {
    SnapshotManifest imported = restored(BACKUP, "restored", NOW_MS);

    assertThat(imported.lastIndex()).isEqualTo(100 + GAP);
    assertThat(imported.skippedIndexes()).isEqualTo(GAP);
    assertThat(imported.term()).isEqualTo(1_824_883_200_000L);
    assertThat(IndexGap.counterFloor(imported.term())).isEqualTo(45_667_123_200_000L);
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
  void aManifestHasTheLowestVersionWhoseReadersContinueCorrectly() {
    SnapshotManifest withoutFloor = restored(BACKUP, "restored", 0);
    SnapshotManifest imported = restored(BACKUP, "restored", NOW_MS);

    assertThat(BACKUP.encode().toString()).containsPattern("^\\D+ 1 ").doesNotContain("skipped");
    assertThat(withoutFloor.encode().toString())
        .containsPattern("^\\D+ 2 ")
        .contains("\"skippedIndexes\":" + GAP);
    assertThat(imported.encode().toString()).containsPattern("^\\D+ 3 ");
    assertThat(later(imported).encode().toString()).containsPattern("^\\D+ 3 ");
    for (SnapshotManifest manifest : List.of(BACKUP, withoutFloor, imported, later(imported))) {
      assertThat(SnapshotManifest.decode(manifest.encode())).isEqualTo(manifest);
    }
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
