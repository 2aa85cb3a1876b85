package io.vertxraft.leveldb.impl.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.CommitMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of commit marks. */
class CommitMarksTest {
  private static final CommitMark MARK = new CommitMark(300, 7, -2);

  @TempDir Path home;

  private Path write() {
    try (CommitMarks marks = new CommitMarks(home)) {
      marks.write(1, 55, MARK);
    }
    return home.resolve(CommitMarks.NAME);
  }

  private CommitMark read(int group, long incarnation) {
    try (CommitMarks marks = new CommitMarks(home)) {
      return marks.read(group, incarnation);
    }
  }

  @Test
  void theFormatIsUnchanged() throws IOException {
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(write())))
        .isEqualTo(
            "0100000001d12fd74d20"
                + "0000000000000037"
                + "000000000000012c"
                + "0000000000000007"
                + "fffffffffffffffe"
                + "00".repeat(22));
  }

  @Test
  void aMarkBelongsToOneReplica() {
    assertThat(read(1, 55)).isEqualTo(CommitMark.NONE);
    assertThat(home).isEmptyDirectory();
    write();

    assertThat(read(1, 55)).isEqualTo(MARK);
    assertThat(read(1, 56)).isEqualTo(CommitMark.NONE);
    assertThat(read(2, 55)).isEqualTo(CommitMark.NONE);
    assertThat(read(1 + GroupNumbers.GENERATION, 55)).isEqualTo(CommitMark.NONE);
  }

  @Test
  void aCorruptMarkIsNeverTakenForAnother() throws IOException {
    Path file = write();
    byte[] intact = Files.readAllBytes(file);
    for (int at = 0; at < intact.length; at++) {
      byte[] corrupt = intact.clone();
      corrupt[at] ^= 0x10;
      Files.write(file, corrupt);

      assertThat(read(1, 55)).isIn(MARK, CommitMark.NONE);
    }
  }

  @Test
  void aFileThatCannotBeUsedStopsNothing() throws IOException {
    Files.createDirectory(home.resolve(CommitMarks.NAME));

    write();

    assertThat(read(1, 55)).isEqualTo(CommitMark.NONE);
  }
}
