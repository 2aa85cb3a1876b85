package io.vertxraft.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntries;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageWriteTest {
  @Test
  void aWriteSharesTheListThatItIsGiven() {
    LogEntries entries =
        LogEntries.of(List.of(new EntryCodec("g").encode(1, 1, EntryType.COMMAND, new byte[1])));

    assertThat(new StorageWrite(null, 0, entries).entries()).isSameAs(entries);
  }
}
