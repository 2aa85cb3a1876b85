package io.vertxraft.leveldb.impl.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleJournalTest {
  private static final int SPARES = 6;

  @TempDir Path database;

  private String[] spares() {
    return Journal.in(database).toFile().list((in, name) -> name.startsWith("spare-"));
  }

  @Test
  void sparesAreDeletedOnceNoSegmentHasBeenFilledForAWhile() throws IOException {
    try (Journal journal = Journal.begin(database, new LevelDbLogs(database), 4096, false, 0, 0)) {
      while (journal.settledSegments().size() < SPARES) {
        journal.nextSegment();
      }
      for (long segment : journal.settledSegments()) {
        journal.release(segment);
      }
      journal.trimSpares(-Journal.BUSY_NANOS / 2, true);
      journal.nextSegment();
      journal.trimSpares(0, true);
      journal.trimSpares(Journal.BUSY_NANOS - 1, true);
      assertThat(spares()).hasSize(SPARES - 1);
      journal.trimSpares(Journal.BUSY_NANOS, true);
      assertThat(spares()).hasSize(SegmentFiles.IDLE_SPARES_MAX);
    }
  }
}
