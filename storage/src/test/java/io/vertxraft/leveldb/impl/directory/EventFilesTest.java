package io.vertxraft.leveldb.impl.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("what happened to a member is remembered, and never harms it")
class EventFilesTest {
  @TempDir Path home;
  private final AtomicBoolean isShort = new AtomicBoolean();

  /** As a new process would open them. */
  private EventFiles open() {
    return new EventFiles(home, 7, 2_000, Runnable::run, isShort::get);
  }

  private static byte[] event(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> read(EventFiles files) throws Exception {
    return files.read().toCompletionStage().toCompletableFuture().get().stream()
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void theNextProcessFindsThemInOrderAndContinues() throws Exception {
    EventFiles first = open();
    first.append(event("one"));
    first.append(event("two"));
    assertThat(read(first)).containsExactly("one", "two");
    EventFiles second = open();
    second.append(event("three"));
    assertThat(read(second)).containsExactly("one", "two", "three");
  }

  @Test
  void onlyTheLatestMarkIsKept() throws Exception {
    EventFiles files = open();
    files.append(event("one"));
    files.mark(event("a long mark"));
    files.mark(event("mark"));
    files.append(event("two"));
    assertThat(read(open())).containsExactly("one", "two", "mark");
  }

  @Test
  void theOldestEventsAreDroppedAtTheSizeLimit() throws Exception {
    EventFiles files = open();
    for (int i = 1_000; i < 1_500; i++) {
      files.append(event("event " + i));
    }
    List<String> kept = read(files);
    assertThat(kept).hasSizeBetween(50, 110).endsWith("event 1498", "event 1499").isSorted();
    try (var all = Files.walk(home)) {
      assertThat(all.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum())
          .isLessThanOrEqualTo(2_000);
    }
  }

  @Test
  void aTruncatedRecordDoesNotAffectTheOthers() throws Exception {
    EventFiles first = open();
    first.append(event("whole"));
    read(first);
    Files.write(home.resolve("events/7.a"), new byte[] {0, 0, 0, 9, 1}, StandardOpenOption.APPEND);
    EventFiles second = open();
    second.append(event("after"));
    assertThat(read(second)).containsExactly("whole", "after");
  }

  @Test
  void aFailingDiskCausesNoError() throws Exception {
    Files.writeString(home.resolve("events"), "a file where the directory should be");
    EventFiles files = open();
    files.append(event("lost"));
    assertThat(read(files)).isEmpty();
    Files.delete(home.resolve("events"));
    files.append(event("kept"));
    assertThat(read(files)).containsExactly("kept");
  }

  @Test
  void eventsDoNotUseTheLastFreeDiskSpace() throws Exception {
    EventFiles files = open();
    isShort.set(true);
    files.append(event("left out"));
    isShort.set(false);
    files.append(event("kept"));
    assertThat(read(files)).containsExactly("kept");
  }

  @Test
  void filesOfAnotherVersionAreRecreated() throws IOException, Exception {
    Files.createDirectories(home.resolve("events"));
    Files.write(home.resolve("events/7.a"), event("REV\u0002 something newer than this version"));
    EventFiles files = open();
    assertThat(read(files)).isEmpty();
    files.append(event("new"));
    assertThat(read(files)).containsExactly("new");
  }
}
