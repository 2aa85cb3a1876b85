package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.StoredSnapshot;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FileSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A purge and a scrub leave no byte of deleted data, and all of the rest. */
@Tag("integration")
class ScrubTest {
  private static final String SECRET = "marked-secret";
  private static final String KEPT = "still-needed";

  @TempDir private Path home;

  private static List<LogEntry> entries(String group, long from, long to, String text) {
    return LongStream.rangeClosed(from, to)
        .mapToObj(i -> new EntryCodec(group).encode(i, 1, EntryType.COMMAND, text.getBytes(UTF_8)))
        .toList();
  }

  private static void append(GroupStorage group, List<LogEntry> entries) throws Exception {
    await(group.write(new StorageWrite(null, 0, entries)));
  }

  private static void purge(GroupStorage group, long index) throws Exception {
    Await.until("the group is purged", () -> await(group.purge(index)));
    await(group.scrub());
  }

  private static void assertHolds(GroupStorage group, long from, long to) throws Exception {
    assertThat(await(group.read(from, to, Long.MAX_VALUE)))
        .hasSize(Math.toIntExact(to - from + 1))
        .allMatch(entry -> new String(entry.encoded(), UTF_8).contains(KEPT));
  }

  /** One batch stays in a single table with its deletion; long ones stay in the journal. */
  @ParameterizedTest
  @CsvSource({
    "0, 1, 1",
    "0, 200, 1",
    "0, 60, 40",
    "1, 1, 1",
    "1, 200, 1",
    "1, 60, 40",
  })
  void noFileKeepsCompactedEntries(int engine, int batches, int repeats, @TempDir Path killed)
      throws Exception {
    LevelDbOptions options =
        TestLog.options(home)
            .setEngine(TestLog.eitherEngine(engine))
            .setWriteBufferBytes(64 * 1024)
            .journalSegmentBytes(32 * 1024);
    long last = 10L * batches;
    try (TestHost host = TestHost.start(options)) {
      GroupStorage other = host.open("other");
      GroupStorage group = host.open("g");
      for (long from = 1; from <= last; from += 10) {
        append(other, entries("other", from, from + 9, KEPT.repeat(repeats)));
        append(group, entries("g", from, from + 9, SECRET.repeat(repeats)));
      }
      List<LogEntry> mixed =
          new ArrayList<>(entries("g", last + 1, last + 2, SECRET.repeat(repeats)));
      mixed.addAll(entries("g", last + 3, last + 4, KEPT));
      append(group, mixed);
      assertThat(await(group.purge(last + 2))).as("before the compaction").isFalse();
      await(group.truncatePrefix(last + 3));
      assertThat(FileSearch.containing(home, SECRET)).isNotEmpty();

      purge(group, last + 2);

      assertThat(FileSearch.containing(home, SECRET)).isEmpty();
      append(group, entries("g", last + 5, last + 5, KEPT));
      assertHolds(group, last + 3, last + 5);
      assertHolds(other, 1, last);
      copyTo(killed);
    }
    for (Path directory : List.of(home, killed)) {
      try (TestHost host = TestHost.start(options.setDirectory(directory.toString()))) {
        assertHolds(host.open("g"), last + 3, last + 5);
        assertHolds(host.open("other"), 1, last);
      }
    }
  }

  /** Copies what a killed process would leave. */
  private void copyTo(Path target) throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.skip(1).filter(each -> !each.endsWith("unfinished")).toList()) {
        Files.copy(file, target.resolve(home.relativize(file)));
      }
    }
  }

  @Test
  void noCopyOfASnapshotEventOrRecoveryRemains() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      GroupStorage group = host.open("g");
      append(group, entries("g", 1, 3, KEPT));
      await(group.truncatePrefix(3));
      group.events().append(SECRET.getBytes(UTF_8));
      await(group.events().read());
      SnapshotManifest head =
          new SnapshotManifest(
              "c", "g", 1, 1, 1, Configuration.of(Set.of("n1")), Buffer.buffer(), 1, List.of());
      SnapshotDraft draft = await(group.snapshots().save(head));
      await(draft.append("state", SnapshotChunk.of(Buffer.buffer(SECRET))));
      assertThat(await(group.purge(2))).as("with an open draft").isFalse();
      await(draft.publish());
      StoredSnapshot inUse = await(group.snapshots().open(1));
      await(group.snapshots().delete(1));
      assertThat(await(group.purge(2))).as("with an open snapshot").isFalse();
      await(inUse.close());
      for (String file :
          List.of(
              "db.damaged/000003.log",
              "aside-1-000003.log",
              "snapshots/g/receiving/files/state",
              "snapshots/g/aside_00000000000000000001/files/state",
              "snapshots/g/trash_00000000000000000007/files/state")) {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), SECRET);
      }
      group.events().replace(List.of(KEPT.getBytes(UTF_8)));

      purge(group, 2);

      assertThat(FileSearch.containing(home, SECRET)).isEmpty();
      assertThat(await(group.events().read())).containsExactly(KEPT.getBytes(UTF_8));
    }
  }

  @Test
  void theCopiesOfARecoveryStayWhileAnyGroupLacksEntries() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      GroupStorage group = host.open("g");
      GroupStorage other = host.open("other");
      await(other.discardDamaged("its end is lost"));
      Path copy = Files.writeString(home.resolve("aside-1-000003.log"), KEPT);

      assertThatThrownBy(() -> await(group.scrub())).hasMessageContaining("group 'other'");
      assertThat(copy).exists();

      await(other.healed());
      await(group.scrub());
      assertThat(copy).doesNotExist();
    }
  }
}
