package io.vertxraft.leveldb.impl.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LongRunReaderTest {
  private static final int SEGMENT_BYTES = 1_000_000;

  @TempDir Path journal;
  private final Random random = new Random(7);
  private final byte[][] segments = new byte[3][SEGMENT_BYTES];

  @BeforeEach
  void fill() throws IOException {
    for (int i = 1; i < segments.length; i++) {
      random.nextBytes(segments[i]);
      Files.write(SegmentFiles.segment(journal, i), segments[i]);
    }
  }

  private void reads(LongRunReader reader, int segment, int at, int length) throws IOException {
    assertThat(reader.read(new RunPointer(segment, at, length, 0)))
        .as("%d bytes at %d of segment %d", length, at, segment)
        .isEqualTo(Arrays.copyOfRange(segments[segment], at, at + length));
  }

  @Test
  void runs_are_read_whole_in_whatever_order_they_are_asked_for() throws IOException {
    try (LongRunReader reader = new LongRunReader(journal)) {
      for (int round = 0; round < 20; round++) {
        int segment = 1 + random.nextInt(2);
        int at = random.nextInt(SEGMENT_BYTES / 2);
        while (at < SEGMENT_BYTES - 300_000) {
          int length = 1 + random.nextInt(random.nextInt(20) == 0 ? 300_000 : 10_000);
          reads(reader, segment, at, length);
          at += length + random.nextInt(100);
        }
        reads(reader, segment, SEGMENT_BYTES - 10, 10);
      }
    }
  }

  @Test
  void missing_data_is_reported() throws IOException {
    try (LongRunReader reader = new LongRunReader(journal)) {
      assertThat(reader.read(new RunPointer(9, 0, 10, 0))).isNull();
      assertThat(reader.read(new RunPointer(1, SEGMENT_BYTES - 5, 10, 0))).isNull();
      reads(reader, 1, SEGMENT_BYTES - 30, 10);
      reads(reader, 1, SEGMENT_BYTES - 20, 10);
      assertThat(reader.read(new RunPointer(1, SEGMENT_BYTES - 10, 11, 0))).isNull();
    }
  }

  @Test
  void new_data_is_visible_after_the_reader_drops_its_cache() throws IOException {
    try (LongRunReader reader = new LongRunReader(journal)) {
      reads(reader, 1, 0, 100);
      reads(reader, 1, 100, 100);
      Arrays.fill(segments[1], 200, 300, (byte) 42);
      Files.write(SegmentFiles.segment(journal, 1), segments[1]);
      reader.forget();
      reads(reader, 1, 200, 100);
    }
  }
}
