package io.vertxraft.leveldb.impl.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.spi.EventStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("what happened to a member is remembered, and never harms it")
class EventFilesTest {
  private static final int GROUP_BYTES = 2_000;
  private static final int TOTAL_BYTES = 8_000;
  private static final int HEADER_BYTES = 4;
  private static final List<Integer> GROUPS = IntStream.rangeClosed(1, 20).boxed().toList();

  @TempDir Path home;
  private final AtomicBoolean isShort = new AtomicBoolean();
  private EventFiles files;
  private Path history;

  @BeforeEach
  void open() {
    history = home.resolve("events/history");
    files = new EventFiles(home, GROUP_BYTES, TOTAL_BYTES, isShort::get);
  }

  @AfterEach
  void close() {
    files.close();
  }

  private void restart(List<Integer> groups) {
    close();
    open();
    files.retain(groups);
  }

  private EventStore group(int number) {
    return files.of(number, Runnable::run);
  }

  private static byte[] event(String text) {
    return text.getBytes(ISO_8859_1);
  }

  private void append(int group, int count) {
    EventStore store = group(group);
    for (int i = 1_000; i < 1_000 + count; i++) {
      store.append(event("event " + i));
    }
  }

  private List<String> read(int group) throws Exception {
    return group(group).read().toCompletionStage().toCompletableFuture().get().stream()
        .map(bytes -> new String(bytes, ISO_8859_1))
        .toList();
  }

  @Test
  void theNextProcessFindsThemInOrderAndContinues() throws Exception {
    group(7).append(event("one"));
    group(8).append(event("other"));
    group(7).append(event("two"));
    restart(GROUPS);
    group(7).append(event("three"));
    assertThat(read(7)).containsExactly("one", "two", "three");
    assertThat(read(8)).containsExactly("other");
  }

  @Test
  void theFormatIsStable() throws Exception {
    group(7).append(event("one"));
    close();
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(history)))
        .isEqualTo("52454c01" + "785a2b56" + "00000007" + "00000003" + "6f6e65");
  }

  @Test
  void aLargeFileIsScannedCompletely() throws Exception {
    files = new EventFiles(home, isShort::get);
    GROUPS.forEach(group -> append(group, 2_000));
    restart(GROUPS);
    for (int group : GROUPS) {
      assertThat(read(group)).hasSize(2_000).isSorted();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 17})
  void onlyTheLatestMarkIsKept(int group) throws Exception {
    group(group).append(event("one"));
    group(group).mark(event("x".repeat(100)));
    assertThat(read(group)).containsExactly("one", "x".repeat(100));
    group(group).mark(event("mark"));
    group(group).append(event("two"));
    restart(GROUPS);
    assertThat(read(group)).containsExactly("one", "two", "mark");
  }

  @Test
  void theOldestEventsAreDroppedAtTheSizeLimit() throws Exception {
    append(7, 500);
    assertThat(read(7)).hasSizeBetween(45, 90).endsWith("event 1498", "event 1499").isSorted();
    assertThat(Files.size(history)).isLessThanOrEqualTo(HEADER_BYTES + GROUP_BYTES);
  }

  @Test
  void flappingGroupsLoseOnlyTheirOwnEvents() throws Exception {
    GROUPS.forEach(group -> append(group, 3));
    for (int flapping = 1; flapping <= 10; flapping++) {
      append(flapping, 500);
      assertThat(read(flapping)).endsWith("event 1499");
      assertThat(Files.size(history)).isLessThanOrEqualTo(HEADER_BYTES + TOTAL_BYTES);
    }
    restart(GROUPS);
    for (int group : GROUPS) {
      assertThat(read(group))
          .hasSizeGreaterThanOrEqualTo(group <= 10 ? 15 : 3)
          .endsWith(group <= 10 ? "event 1499" : "event 1002");
    }
  }

  @Test
  void aFailingRewriteKeepsTheOldEventsAndStopsTheGrowth() throws Exception {
    append(8, 1);
    assertThat(read(8)).hasSize(1);
    Path obstacle = Files.createDirectories(home.resolve("events/history.tmp/child"));
    append(7, 200);
    assertThat(read(8)).hasSize(1);
    long size = Files.size(history);
    append(7, 200);
    assertThat(read(8)).hasSize(1);
    assertThat(history).hasSize(size);
    DataDirectory.deleteTree(obstacle.getParent());
    group(7).append(event("again"));
    assertThat(read(7)).endsWith("again");
  }

  @Test
  void theEventsOfADeletedGroupAreRemoved() throws Exception {
    append(7, 2);
    EventStore deleted = group(17);
    append(17, 9);
    deleted.mark(event("mark"));
    files.delete(17);
    deleted.append(event("late"));
    assertThat(read(17 + GroupNumbers.GENERATION)).isEmpty();
    assertThat(read(7)).hasSize(2);
    assertThat(history).content(ISO_8859_1).doesNotContain("event 1002", "late");
  }

  @Test
  void aStartForgetsTheGroupsThatNoLongerExist() throws Exception {
    append(7, 2);
    append(8, 9);
    restart(List.of(7));
    group(7).append(event("next"));
    assertThat(read(7)).hasSize(3);
    assertThat(history).content(ISO_8859_1).doesNotContain("event 1002");
  }

  @Test
  void aTornRecordDoesNotAffectTheOthers() throws Exception {
    append(7, 2);
    close();
    byte[] whole = Files.readAllBytes(history);
    for (int length = 0; length < whole.length; length++) {
      Files.write(history, Arrays.copyOf(whole, length));
      Files.write(history, new byte[length % 2 * 9], StandardOpenOption.APPEND);
      restart(GROUPS);
      group(7).append(event("after"));
      restart(GROUPS);
      assertThat(read(7)).hasSize(length < 26 ? 1 : 2).endsWith("after");
      close();
    }
  }

  @Test
  void aCorruptByteLosesAtMostOneEvent() throws Exception {
    append(7, 3);
    close();
    byte[] whole = Files.readAllBytes(history);
    for (int at = 0; at < whole.length; at++) {
      byte[] corrupt = whole.clone();
      corrupt[at] ^= 1;
      Files.write(history, corrupt);
      restart(GROUPS);
      assertThat(read(7)).hasSize(at < HEADER_BYTES ? 3 : 2);
      assertThat(read(6)).isEmpty();
    }
  }

  private Path writeGroupFile(String name, long turn, String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(20 + text.length());
    bytes.putInt(0x52455601).putLong(turn).putInt(text.length());
    bytes.putInt(EventFiles.checksum(event(text))).put(event(text));
    return Files.write(Files.createDirectories(history.getParent()).resolve(name), bytes.array());
  }

  @Test
  void theFilesOfEarlierReleasesAreReadUntilTheirEventsExpire() throws Exception {
    Path expiring = writeGroupFile("17.a", 3, "two");
    writeGroupFile("17.b", 2, "one");
    writeGroupFile("17.mark", 1, "mark");
    Path deleted = writeGroupFile("8.a", 1, "quiet");
    group(17).append(event("three"));
    assertThat(read(17)).containsExactly("one", "two", "three", "mark");
    append(17, 500);
    assertThat(read(17)).doesNotContain("one", "two");
    assertThat(expiring).doesNotExist();
    assertThat(read(8)).containsExactly("quiet");
    files.delete(8);
    assertThat(deleted).doesNotExist();
  }

  @Test
  void aFailingDiskCausesNoError() throws Exception {
    Files.writeString(home.resolve("events"), "a file where the directory should be");
    group(7).append(event("lost"));
    assertThat(read(7)).isEmpty();
    Files.delete(home.resolve("events"));
    group(7).append(event("kept"));
    assertThat(read(7)).containsExactly("kept");
  }

  @Test
  void eventsDoNotUseTheLastFreeDiskSpace() throws Exception {
    isShort.set(true);
    group(7).append(event("left out"));
    isShort.set(false);
    group(7).append(event("kept"));
    assertThat(read(7)).containsExactly("kept");
  }

  @Test
  void aClosedStoreDropsEventsWithoutAnError() throws Exception {
    close();
    group(7).append(event("late"));
    files.delete(7);
    assertThat(read(7)).isEmpty();
  }
}
