package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.leveldb.impl.directory.CatalogFiles;
import io.vertxraft.leveldb.impl.engine.Engine;
import io.vertxraft.leveldb.impl.engine.JavaEngine;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.SegmentFiles;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives each file and record of a directory a version that only a later release knows. With a valid
 * checksum the directory is refused and kept; with an invalid one it is repaired.
 */
class LaterFormatTest {
  private static final byte LATER = 9;
  private static final String GROUP = "g1";
  private static final int WRITE_BUFFER_BYTES = 1 << 20;

  @TempDir static Path original;
  private Path home;

  /** Raises a version, and makes the checksum valid or invalid. */
  @FunctionalInterface
  private interface Edit {
    void apply(Path home, boolean intact) throws IOException;
  }

  enum Data {
    IDENTITY("has formatVersion 99", LaterFormatTest::identity),
    CATALOG("'catalog' has format version 9", LaterFormatTest::catalog),
    REPLICA_STATE("has state 9", LaterFormatTest::replicaState),
    PROMISE("watermark has format version 9", (home, intact) -> watermark(home, 0, intact)),
    MARK("watermark has format version 9", (home, intact) -> watermark(home, 2, intact)),
    JOURNAL("db/journal has format version 9", LaterFormatTest::journal),
    GROUP_RECORD("group number 1 has format version 9", LaterFormatTest::groupRecord),
    META_RECORD("meta record of group 'g1' has format version 9", LaterFormatTest::meta),
    RUN("entries at index 1 has format version 9", LaterFormatTest::run),
    ENTRY("log entry has format version 9", LaterFormatTest::entry),
    MANIFEST("manifest has format version 9", LaterFormatTest::manifestVersion),
    MANIFEST_OF_DOWNLOAD("manifest has format version 9", LaterFormatTest::download),
    MEMBERSHIP_IN_MANIFEST("membership record has format 9", LaterFormatTest::membership),
    EVENTS("history' has format version 9", LaterFormatTest::history),
    EVENTS_OF_GROUP("1.a' has format version 9", LaterFormatTest::eventsOfGroup),
    LAST_ALIVE("1.mark' has format version 9", (home, intact) -> events(home, "1.mark", intact)),
    SHARED_LAST_ALIVE("marks' has format version 9", LaterFormatTest::marks);

    private final String error;

    private final Edit edit;

    Data(String error, Edit edit) {
      this.error = error;
      this.edit = edit;
    }

    /** These are seen only once LevelDB is open, which moves its log into a table. */
    boolean isInDatabase() {
      return List.of(GROUP_RECORD, META_RECORD, RUN, ENTRY).contains(this);
    }
  }

  @BeforeAll
  static void fill() throws Exception {
    try (TestHost host = TestHost.start(original)) {
      long unused = host.create(GROUP);
      host.fill(GROUP);
    }
  }

  @BeforeEach
  void copy(@TempDir Path directory) throws IOException {
    home = Damages.copy(original, directory.resolve("member"));
  }

  static List<Arguments> dataAndEngines() {
    List<Arguments> all = new ArrayList<>();
    for (Data data : Data.values()) {
      all.add(Arguments.of(data, StorageEngine.NATIVE));
      all.add(Arguments.of(data, StorageEngine.JAVA));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("dataAndEngines")
  void aLaterVersionIsRefusedAndKept(Data data, StorageEngine engine) throws Exception {
    data.edit.apply(home, true);
    Map<String, String> files = files();
    LevelDbOptions options = TestLog.options(home).setEngine(engine);

    assertRefused(data, () -> StorageInspector.open(home, engine).close());
    assertThat(files()).isEqualTo(files);

    Map<String, String> records = data.isInDatabase() ? records() : null;
    files = files();
    assertRefused(data, () -> TestHost.start(options).close());
    LevelDbStorage plain = LevelDbStorage.create(options);
    assertRefused(data, () -> TestLog.open(plain));
    await(plain.close());

    Map<String, String> after = files();
    if (data.isInDatabase()) {
      assertThat(records()).isEqualTo(records);
      files.keySet().removeIf(name -> name.matches("db.[^/\\\\]+"));
      after.keySet().removeIf(name -> name.matches("db.[^/\\\\]+"));
    }
    assertThat(after).isEqualTo(files);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENTS", "MANIFEST"})
  void aVersionWithoutAChecksumHasARemedyForCorruption(Data data) throws IOException {
    data.edit.apply(home, true);

    assertThatThrownBy(() -> TestHost.start(home).close())
        .hasMessageContaining("if no later release has used the directory");
  }

  private static void assertRefused(Data data, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StorageException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(StorageException.Kind.IO_ERROR))
        .hasMessageContaining(data.error)
        .hasMessageContaining("that wrote it");
  }

  /** The identity has no checksum, and that of a run is LevelDB's. */
  @ParameterizedTest
  @EnumSource(
      names = {"IDENTITY", "RUN"},
      mode = EnumSource.Mode.EXCLUDE)
  void theSameVersionWithAnInvalidChecksumIsCorruption(Data data) throws Exception {
    data.edit.apply(home, false);

    try (TestHost host = TestHost.start(home)) {
      GroupStorage group = host.open(GROUP);
      assertThat(group.recovered().hardState()).isEqualTo(TestHost.VOTE);
    }
  }

  @Test
  void aVersionThatDiffersBetweenEqualCopiesOfTheCatalogueIsCorruption() throws Exception {
    edit(home.resolve("catalog"), bytes -> bytes.put(3, LATER));

    try (TestHost host = TestHost.start(home)) {
      host.assertFilled(GROUP);
    }
    assertThat(home.resolve("catalog")).hasSameBinaryContentAs(home.resolve("catalog.copy"));
  }

  @Test
  void aLaterSnapshotIsNotListedAsCorrupt() throws Exception {
    manifestVersion(home, true);

    try (SnapshotInspector inspector = SnapshotInspector.open(home)) {
      assertRefused(Data.MANIFEST, inspector::snapshots);
    }
  }

  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(home)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        files.put(
            home.relativize(file).toString(),
            bytes.limit() + " bytes, CRC " + crc(bytes, 0, bytes.limit()));
      }
    }
    return files;
  }

  private Map<String, String> records() throws IOException {
    Map<String, String> records = new TreeMap<>();
    HexFormat hex = HexFormat.of();
    try (Engine engine = JavaEngine.open(home.resolve("db"), false, WRITE_BUFFER_BYTES)) {
      engine.scan(
          new byte[0],
          false,
          false,
          (key, value) -> records.put(hex.formatHex(key), hex.formatHex(value)) == null);
    }
    return records;
  }

  private static void identity(Path home, boolean intact) throws IOException {
    Path file = home.resolve("identity.json");
    Files.writeString(
        file, new JsonObject(Files.readString(file)).put("formatVersion", 99).encode());
  }

  /** A crash can leave one copy in the earlier format. */
  private static void catalog(Path home, boolean intact) throws IOException {
    editFirstFrame(home.resolve("catalog"), intact, bytes -> bytes.put(3, LATER).put(12, LATER));
  }

  private static void replicaState(Path home, boolean intact) throws IOException {
    // Opening rewrites both copies as one frame.
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly(GROUP);
    } catch (Exception e) {
      throw new IOException(e);
    }
    editFirstFrame(home.resolve(CatalogFiles.NAMES.get(1)), intact, bytes -> bytes.put(28, LATER));
  }

  private static void editFirstFrame(Path file, boolean intact, Consumer<ByteBuffer> change)
      throws IOException {
    edit(file, change.andThen(bytes -> seal(bytes, 8, crc(bytes, 12, bytes.getInt(4)), intact)));
  }

  private static void watermark(Path home, int sector, boolean intact) throws IOException {
    int at = sector * 512;
    edit(
        home.resolve("watermark"),
        bytes -> seal(bytes.put(at + 3, LATER), at + 508, crc(bytes, at, 508), intact));
  }

  private static void journal(Path home, boolean intact) throws IOException {
    Path journal = Journal.in(home.resolve("db"));
    edit(
        SegmentFiles.segment(journal, SegmentFiles.numbers(journal).last()),
        bytes -> seal(bytes.putInt(4, LATER), 48, crc(bytes, 0, 48), intact));
  }

  private static void groupRecord(Path home, boolean intact) throws IOException {
    editRecord(home, Keys.GROUP, 0, bytes -> seal(bytes.put(0, LATER), 1, bytes.getInt(1), intact));
  }

  private static void meta(Path home, boolean intact) throws IOException {
    editRecord(home, Keys.META, 0, bytes -> raiseInGroup(bytes, intact));
  }

  private static void run(Path home, boolean intact) throws IOException {
    editRecord(home, Keys.RUN, 1, bytes -> bytes.put(0, LATER));
  }

  private static void entry(Path home, boolean intact) throws IOException {
    editRecord(home, Keys.RUN, 1, run -> raiseInGroup(run.slice(5, run.getInt(1)), intact));
  }

  /** Meta records and entries have the same header, and a checksum that includes the group id. */
  private static void raiseInGroup(ByteBuffer record, boolean intact) {
    CRC32C crc = new CRC32C();
    crc.update(GROUP.getBytes(UTF_8));
    crc.update(record.put(0, LATER).slice(0, 4));
    crc.update(record.slice(8, record.limit() - 8));
    seal(record, 4, (int) crc.getValue(), intact);
  }

  private static void editRecord(Path home, byte type, long index, Consumer<ByteBuffer> change)
      throws IOException {
    byte[] key = Keys.of(type, 1, index);
    try (Engine engine = JavaEngine.open(home.resolve("db"), false, WRITE_BUFFER_BYTES)) {
      byte[] value = engine.get(key);
      change.accept(ByteBuffer.wrap(value));
      engine.write(batch -> batch.put(key, value));
    }
  }

  private static Path snapshot(Path home) {
    return new SnapshotPaths(home, GROUP).snapshot(2);
  }

  private static void manifestVersion(Path home, boolean intact) throws IOException {
    editManifest(snapshot(home), LATER, intact, json -> json);
  }

  private static void download(Path home, boolean intact) throws IOException {
    Path draft = Damages.copy(snapshot(home), new SnapshotPaths(home, GROUP).receiving());
    editManifest(draft, LATER, intact, json -> json);
  }

  private static void membership(Path home, boolean intact) throws IOException {
    editManifest(snapshot(home), 1, intact, json -> json.put("membership", new byte[] {LATER, 0}));
  }

  private static void editManifest(
      Path snapshot, int version, boolean intact, UnaryOperator<JsonObject> change)
      throws IOException {
    Path file = snapshot.resolve(SnapshotPaths.MANIFEST);
    String json = change.apply(new JsonObject(Files.readAllLines(file).get(1))).encode();
    String sha256 = HexFormat.of().formatHex(Digests.sha256().digest(json.getBytes(UTF_8)));
    Files.writeString(
        file, "vertx-raft-snapshot " + version + " " + sha256 + "\n" + json + (intact ? "" : " "));
  }

  private static void history(Path home, boolean intact) throws IOException {
    edit(
        home.resolve("events/history"),
        bytes -> seal(bytes.put(3, LATER), 4, bytes.getInt(4), intact));
  }

  private static void eventsOfGroup(Path home, boolean intact) throws IOException {
    Files.copy(home.resolve("events/1.mark"), home.resolve("events/1.a"));
    events(home, "1.a", intact);
  }

  private static void events(Path home, String name, boolean intact) throws IOException {
    edit(
        home.resolve("events").resolve(name),
        bytes -> seal(bytes.put(3, LATER), 16, bytes.getInt(16), intact));
  }

  private static void marks(Path home, boolean intact) throws IOException {
    int group = 17;
    ByteBuffer file = ByteBuffer.allocate(group * 64);
    ByteBuffer slot = file.slice((group - 1) * 64, 64);
    slot.put(LATER).putInt(group).putInt(0).put((byte) TestHost.RECORD.length).put(TestHost.RECORD);
    seal(slot, 5, crc(slot, 10, TestHost.RECORD.length), intact);
    Files.write(home.resolve("events/marks"), file.array());
  }

  private static void edit(Path file, Consumer<ByteBuffer> change) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    change.accept(ByteBuffer.wrap(bytes));
    Files.write(file, bytes);
  }

  private static void seal(ByteBuffer bytes, int at, int checksum, boolean intact) {
    bytes.putInt(at, intact ? checksum : ~checksum);
  }

  private static int crc(ByteBuffer bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(from, length));
    return (int) crc.getValue();
  }
}
