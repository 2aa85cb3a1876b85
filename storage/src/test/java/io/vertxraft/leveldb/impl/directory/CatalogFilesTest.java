package io.vertxraft.leveldb.impl.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.leveldb.impl.directory.ReplicaRecord.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogFilesTest {
  private static final byte[] HOST = {9, 8};
  private static final List<ReplicaRecord> RECORDS =
      List.of(
          new ReplicaRecord(
              1, State.LIVE, "a", 5, 6, List.of("n1", "n2"), Map.of("k", -1L), new byte[] {1}),
          ReplicaRecord.of(2, State.DELETED, "b", 7, new byte[] {2}),
          ReplicaRecord.of(3, State.FREE, "c", 0, new byte[0]),
          ReplicaRecord.of(4, State.DISCARDED, "d", 8, new byte[0]),
          ReplicaRecord.of(2 + GroupNumbers.GENERATION, State.BURIED, "b", 9, new byte[] {3}));

  @TempDir Path home;

  private static byte[] golden(String name) throws IOException {
    try (InputStream in = CatalogFilesTest.class.getResourceAsStream("/golden/" + name)) {
      return in.readAllBytes();
    }
  }

  /** Writes the golden files into the given directory. */
  public static void main(String[] args) throws IOException {
    write(Path.of(args[0]));
  }

  private static void write(Path home) throws IOException {
    CatalogFiles files = new CatalogFiles(home);
    files.rewrite(RECORDS.subList(0, 3), HOST);
    files.append(RECORDS.subList(3, 5), null);
    try (MarkFile marks = new MarkFile(home.resolve(MarkFile.NAME))) {
      marks.write(17, HOST);
    }
  }

  private void assertComplete(CatalogFiles files) throws IOException {
    CatalogFiles.Copy copy = files.read(true);
    assertThat(copy.records).usingRecursiveComparison().isEqualTo(RECORDS);
    assertThat(copy.hostRecord).isEqualTo(HOST);
  }

  @Test
  void theFormatsAreUnchanged() throws IOException {
    write(home);
    assertThat(home.resolve("catalog")).hasBinaryContent(golden("catalog-1.bin"));
    assertThat(home.resolve("catalog.copy")).hasBinaryContent(golden("catalog-1.bin"));
    assertThat(home.resolve("marks")).hasBinaryContent(golden("marks-1.bin"));
    assertComplete(new CatalogFiles(home));
    try (MarkFile marks = new MarkFile(home.resolve(MarkFile.NAME))) {
      assertThat(marks.read(17)).isEqualTo(HOST);
      assertThat(marks.read(17 + GroupNumbers.GENERATION)).isNull();
    }
  }

  @Test
  void everyFlippedByteAndEveryTruncationOfTheFirstCopyIsDetected() throws IOException {
    write(home);
    byte[] whole = golden("catalog-1.bin");
    for (int at = 0; at < whole.length; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) 0x80;
      for (byte[] defective : List.of(flipped, Arrays.copyOf(whole, at))) {
        Files.write(home.resolve("catalog"), defective);
        CatalogFiles files = new CatalogFiles(home);
        assertComplete(files);
        assertThat(files.defective()).isEqualTo(home.resolve("catalog"));
      }
    }
  }

  @Test
  void theFilesDoNotGrowWithTheNumberOfChanges() throws IOException {
    write(home);
    Identity identity = new Identity(7, true, "c", "n1", true, new TreeMap<>());
    Catalog catalog = Catalog.read(home, identity);
    for (int i = 0; i < 20; i++) {
      catalog.putHostRecord(new byte[100_000 + i]);
      catalog.flush();
    }
    assertThat(Files.size(home.resolve("catalog"))).isLessThan(700_000);
    Catalog again = Catalog.read(home, identity);
    assertThat(again.hostRecord()).hasSize(100_019);
    assertThat(again.records()).usingRecursiveComparison().isEqualTo(catalog.records());
    assertThat(again.nextNumber()).isEqualTo(3 + GroupNumbers.GENERATION);
  }
}
