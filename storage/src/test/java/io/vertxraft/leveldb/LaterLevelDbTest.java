package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A database that a tool with LevelDB 1.14 or later has opened, which names its tables "ldb". */
@ParameterizedClass
@EnumSource(names = {"NATIVE", "JAVA"})
class LaterLevelDbTest {
  private static final List<LogEntry> ENTRIES = TestLog.entries(1, 100, 1, 600);

  @Parameter StorageEngine engine;
  @TempDir Path directory;

  private LevelDbStorage storage() {
    return LevelDbStorage.create(
        TestLog.options(directory).setEngine(engine).longRunBytes(Integer.MAX_VALUE));
  }

  @BeforeEach
  void write() throws Exception {
    LevelDbStorage storage = storage();
    TestLog.await(
        TestLog.open(storage).write(new StorageWrite(new HardState(1, "n1"), 0, ENTRIES)));
    TestLog.await(storage.close());
  }

  /** Opens and closes the database, which turns its log into a table, and returns that table. */
  private Path openWithTool(CompressionType compression) throws IOException {
    Options options = new Options().compressionType(compression);
    JniDBFactory.factory.open(directory.resolve("db").toFile(), options).close();
    Path table = Damages.table(directory);
    return Files.move(table, withSuffix(table, "ldb"));
  }

  private static Path withSuffix(Path table, String suffix) {
    return Path.of(table.toString().replaceFirst("...$", suffix));
  }

  private void assertIntact() throws Exception {
    List<Path> before = Damages.files(directory, "ldb");
    try (StorageInspector inspector = StorageInspector.open(directory, engine)) {
      assertThat(inspector.problems()).isEmpty();
      assertThat(inspector.survivor("g1").lastIndex()).isEqualTo(ENTRIES.size());
    }
    assertThat(Damages.files(directory, "ldb")).as("after an inspection").isEqualTo(before);
    LevelDbStorage storage = storage();
    GroupStorage group = TestLog.open(storage);
    assertThat(group.recovered().health().damaged()).isFalse();
    assertThat(TestLog.await(group.read(1, ENTRIES.size(), 1 << 20))).isEqualTo(ENTRIES);
    TestLog.await(storage.close());
    assertThat(directory.resolve("db.damaged")).doesNotExist();
  }

  @Test
  void itsTablesAreRead() throws Exception {
    openWithTool(CompressionType.NONE);
    assertIntact();
    assertThat(Damages.files(directory, "ldb")).isEmpty();
  }

  @Test
  void itsCompressedTablesAreRead() throws Exception {
    assumeThat(Files.size(openWithTool(CompressionType.SNAPPY)))
        .as("the library for macOS on arm64 has no Snappy")
        .isLessThan(40_000);
    assertIntact();
  }

  @Test
  void itsTableReplacesAnUnfinishedOneOfTheSameNumber() throws Exception {
    Files.write(withSuffix(openWithTool(CompressionType.NONE), "sst"), new byte[100]);
    assertIntact();
  }

  @Test
  void itsUnfinishedTableReplacesNothing() throws Exception {
    Path table = openWithTool(CompressionType.NONE);
    Files.copy(table, withSuffix(table, "sst"));
    Files.write(table, new byte[100]);
    assertIntact();
  }

  @Test
  void anUnknownCompressionFailsTheStartAndRemovesNothing() throws Exception {
    Path table = openWithTool(CompressionType.NONE);
    byte[] compressed = withUnknownCompression(Files.readAllBytes(table));
    Files.write(table, compressed);

    LevelDbStorage storage = storage();
    assertThatThrownBy(() -> TestLog.open(storage))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("Another program has compressed a table");
    TestLog.await(storage.close());
    assertThat(directory.resolve("db.damaged")).doesNotExist();
    assertThat(Damages.table(directory)).hasBinaryContent(compressed);
  }

  /** Changes the type of the first block, whose end is where a valid checksum follows. */
  private static byte[] withUnknownCompression(byte[] table) {
    ByteBuffer bytes = ByteBuffer.wrap(table).order(ByteOrder.LITTLE_ENDIAN);
    CRC32C crc = new CRC32C();
    int end = 0;
    do {
      crc.update(table[end++]);
    } while (bytes.getInt(end) != masked(crc));
    table[end - 1] = 2;
    crc.reset();
    crc.update(table, 0, end);
    return bytes.putInt(end, masked(crc)).array();
  }

  private static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
  }
}
