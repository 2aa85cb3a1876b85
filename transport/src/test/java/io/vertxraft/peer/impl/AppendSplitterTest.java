package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A batch in parts is to the follower what the batch would be. */
class AppendSplitterTest {
  @Test
  void thePartsFollowEachOtherAndKeepToTheLimitWhereverEntriesAreSmaller() {
    Random random = new Random(1);
    EntryCodec codec = new EntryCodec("g");
    for (int run = 0; run < 200; run++) {
      List<LogEntry> entries = new ArrayList<>();
      for (int i = 0; i < 1 + random.nextInt(30); i++) {
        entries.add(
            codec.encode(8 + i, 3 + i / 7, EntryType.COMMAND, new byte[random.nextInt(999)]));
      }
      AppendEntries batch = new AppendEntries(9, 7, 2, 5, entries);
      List<LogEntry> joined = new ArrayList<>();
      long prevTerm = 2;
      for (AppendEntries part : AppendSplitter.cut(batch, 1_500)) {
        assertThat(part.term()).isEqualTo(9);
        assertThat(part.leaderCommit()).isEqualTo(5);
        assertThat(part.prevLogIndex()).isEqualTo(7 + joined.size());
        assertThat(part.prevLogTerm()).isEqualTo(prevTerm);
        assertThat(part.entries().size() == 1 || MessageSizes.bytesMax(part) <= 1_500).isTrue();
        joined.addAll(part.entries());
        prevTerm = joined.get(joined.size() - 1).term();
      }
      assertThat(joined).isEqualTo(entries);
    }
  }
}
