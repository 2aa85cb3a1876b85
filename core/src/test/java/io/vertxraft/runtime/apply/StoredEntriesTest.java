package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the state machine gets the log of before a restart from the disk. */
class StoredEntriesTest {
  private static final int COMMAND_BYTES = 1_000;
  private static final long ANY_BYTES = Long.MAX_VALUE;

  private final EntryCodec codec = new EntryCodec("group");
  private final int entryBytes = entry(1).encodedBytes();

  /** Reads that the disk has not answered yet. */
  private final ArrayDeque<Asked> asked = new ArrayDeque<>();

  private final StoredEntries entries =
      new StoredEntries(
          (from, to, bytesMax) -> {
            Asked read = new Asked(from, to, bytesMax, Promise.promise());
            asked.add(read);
            return read.answer.future();
          });

  private record Asked(long from, long to, long bytesMax, Promise<List<LogEntry>> answer) {}

  private LogEntry entry(long index) {
    return codec.encode(index, 1, EntryType.COMMAND, new byte[COMMAND_BYTES]);
  }

  /** Answers the oldest read as storage does, and tells the last index of the answer. */
  private long diskAnswers() {
    Asked read = asked.remove();
    List<LogEntry> found = new ArrayList<>();
    long bytes = 0;
    for (long index = read.from; index <= read.to; index++) {
      bytes += entryBytes;
      if (bytes > read.bytesMax && !found.isEmpty()) {
        break;
      }
      found.add(entry(index));
    }
    read.answer.complete(found);
    return found.get(found.size() - 1).index();
  }

  private static List<Long> indexes(Future<List<LogEntry>> read) {
    assertThat(read.succeeded()).isTrue();
    return read.result().stream().map(LogEntry::index).toList();
  }

  @Test
  void theNextChunkIsReadWhileTheStateMachineIsBusyWithTheFirst() {
    Future<List<LogEntry>> first = entries.read(5, 100, ANY_BYTES, 1_000_000);
    assertThat(first.isComplete()).isFalse();
    long last = diskAnswers();
    assertThat(indexes(first)).hasSize(100).startsWith(5L).endsWith(104L);
    assertThat(asked).singleElement().satisfies(next -> assertThat(next.from).isEqualTo(last + 1));

    long index = 105;
    while (index <= last) {
      Future<List<LogEntry>> more = entries.read(index, 100, ANY_BYTES, 1_000_000);
      assertThat(more.isComplete()).as("no disk for what is here").isTrue();
      index += more.result().size();
    }
    assertThat(index).isEqualTo(last + 1);

    Future<List<LogEntry>> beyond = entries.read(index, 3, ANY_BYTES, 1_000_000);
    assertThat(beyond.isComplete()).isFalse();
    diskAnswers();
    assertThat(indexes(beyond)).containsExactly(last + 1, last + 2, last + 3);
  }

  @Test
  void aBatchHasNoMoreBytesThanAllowedUnlessItsFirstEntryHas() {
    Future<List<LogEntry>> first = entries.read(1, 100, 2L * entryBytes, 10);
    diskAnswers();
    assertThat(indexes(first)).containsExactly(1L, 2L);
    assertThat(indexes(entries.read(3, 100, 1, 10))).containsExactly(3L);
  }

  @Test
  void nothingIsReadBeyondWhatIsCommitted() {
    Future<List<LogEntry>> all = entries.read(1, 100, ANY_BYTES, 7);
    assertThat(asked.peek().to).isEqualTo(7);
    diskAnswers();
    assertThat(indexes(all)).endsWith(7L);
    assertThat(asked).isEmpty();

    Future<List<LogEntry>> later = entries.read(8, 100, ANY_BYTES, 9);
    diskAnswers();
    assertThat(indexes(later)).containsExactly(8L, 9L);
  }

  @Test
  void aReadThatWasDiscardedInFlightIsRepeated() {
    Future<List<LogEntry>> old = entries.read(1, 1, ANY_BYTES, 5);
    entries.forget();
    diskAnswers();
    assertThat(old.isComplete()).isTrue();

    Future<List<LogEntry>> again = entries.read(2, 10, ANY_BYTES, 5);
    assertThat(again.isComplete()).isFalse();
    diskAnswers();
    assertThat(indexes(again)).containsExactly(2L, 3L, 4L, 5L);
  }

  @Test
  void aFailedReadAheadIsReportedWhenTheEntriesAreNeeded() {
    Future<List<LogEntry>> first = entries.read(1, 1, ANY_BYTES, 1_000_000);
    long last = diskAnswers();
    asked.remove().answer.fail("a bad sector");
    assertThat(indexes(first)).containsExactly(1L);
    assertThat(entries.read(last, 1, ANY_BYTES, 1_000_000).succeeded()).isTrue();

    Future<List<LogEntry>> beyond = entries.read(last + 1, 1, ANY_BYTES, 1_000_000);
    assertThat(beyond.cause()).hasMessage("a bad sector");
    Future<List<LogEntry>> anew = entries.read(last + 1, 1, ANY_BYTES, 1_000_000);
    diskAnswers();
    assertThat(indexes(anew)).containsExactly(last + 1);
  }
}
