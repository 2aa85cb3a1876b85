package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that a newer version has written, under this one. */
class NewerEntryTest {
  @TempDir Path directory;

  @Test
  void anEntryOfATypeThatIsNotKnownIsNotCorruption() throws Exception {
    LogEntry newer =
        new EntryCodec(TestLog.GROUP.groupId()).encode(3, 1, EntryType.UNKNOWN, new byte[9]);
    LevelDbStorage before = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage written = TestLog.open(before);
    TestLog.await(written.write(TestLog.append(1, 2, 1, 9)));
    TestLog.await(written.write(new StorageWrite(null, 0, List.of(newer))));
    TestLog.await(before.close());

    LevelDbStorage after = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage group = TestLog.open(after);

    assertThat(group.recovered().health().damaged()).isFalse();
    assertThat(group.recovered().lastIndex()).isEqualTo(3);
    assertThat(TestLog.await(group.read(3, 3, 10_000))).containsExactly(newer);
    TestLog.await(after.close());
  }
}
