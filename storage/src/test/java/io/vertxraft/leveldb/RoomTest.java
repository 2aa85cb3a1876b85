package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Want of room is told before it hurts, and goes away by itself. */
@Tag("integration")
class RoomTest {
  private static final GroupIdentity OTHER = new GroupIdentity("c", "g2", "n1");
  private static final long MIB = 1024 * 1024;

  @TempDir Path directory;
  private final AtomicLong free = new AtomicLong(Long.MAX_VALUE);
  private LevelDbOptions options;
  private long floorBytes;
  private LevelDbStorage storage;
  private GroupStorage group;

  @BeforeEach
  void open() throws Exception {
    options = TestLog.options(directory).setWriteBufferBytes((int) MIB);
    options.setFreeSpaceBytesMin(200 * MIB);
    floorBytes = DiskSpaceGuard.floorBytes(options.settings());
    storage = LevelDbStorage.create(options, home -> free.get());
    group = TestLog.open(storage);
  }

  @AfterEach
  void close() throws Exception {
    TestLog.await(storage.close());
  }

  @Test
  void theFloorReservesSpaceForTheBackgroundWritesOfLevelDb() {
    assertThat(floorBytes).isEqualTo(80 * MIB);
  }

  @Test
  void theStartAndEndOfLowDiskSpaceAreReportedWithoutAWrite() throws Exception {
    BlockingQueue<Room> told = new LinkedBlockingQueue<>();
    group.roomHandler(told::add);
    assertThat(group.room().low()).isFalse();
    free.set(200 * MIB - 1);
    Room low = told.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    assertThat(low.low()).isTrue();
    assertThat(low.reason())
        .contains(
            directory.toString(), "209715199 bytes free", "209715200", "resumes automatically");
    assertThat(group.room()).isEqualTo(low);
    // A little more is not enough: it would flicker.
    free.set(220 * MIB);
    free.set(226 * MIB);
    Room enough = told.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    assertThat(enough)
        .isEqualTo(
            new Room(
                false, 226 * MIB, "", -1, 200 * MIB, DiskBudget.of(226 * MIB, 200 * MIB, 0, 1)));
    assertThat(told).isEmpty();
  }

  @Test
  void anIdleGroupIsNotifiedWhenTheHeadroomHasHalved() throws Exception {
    BlockingQueue<Room> told = new LinkedBlockingQueue<>();
    group.roomHandler(told::add);
    TestLog.await(group.write(TestLog.append(1, 3, 1, 10)));
    awaitWriter();

    free.set(300 * MIB);

    Room room = told.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    assertThat(room.low()).isFalse();
    assertThat(room.budget().headroomBytes()).isEqualTo(50 * MIB);
  }

  @Test
  void whileDiskSpaceIsLowTermsVotesAndTruncationsAreStillWritten() throws Exception {
    TestLog.await(group.write(TestLog.append(1, 9, 1, 10)));
    free.set(floorBytes + MIB);
    HardState vote = new HardState(5, "n2");
    TestLog.await(group.write(new StorageWrite(vote, 4, List.of())));
    assertThat(group.room().low()).isTrue();
    TestLog.await(storage.close());
    assertThat(reopen().recovered().hardState()).isEqualTo(vote);
    assertThat(group.recovered().lastIndex()).isEqualTo(3);
  }

  private GroupStorage reopen() throws Exception {
    storage = LevelDbStorage.create(options, home -> free.get());
    group = TestLog.open(storage);
    return group;
  }

  /** Lets other programs take all room but the floor, and waits until a write has met that. */
  private Future<Void> writeWithoutRoom(StorageWrite write) throws Exception {
    BlockingQueue<Room> told = new LinkedBlockingQueue<>();
    group.roomHandler(told::add);
    free.set(floorBytes);
    Future<Void> written = group.write(write);
    assertThat(told.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS).low()).isTrue();
    awaitWriter();
    return written;
  }

  /** Until the writer has seen all that was given to it. */
  private void awaitWriter() throws InterruptedException {
    TestLog.holdWriter(storage).countDown();
  }

  @Test
  void belowTheFloorWritesWaitAndContinueByThemselvesInOrder() throws Exception {
    GroupStorage other = TestLog.await(storage.open(OTHER, Runnable::run));
    TestLog.await(group.write(TestLog.append(1, 3, 1, 10)));
    Future<Void> waiting = writeWithoutRoom(TestLog.append(4, 4, 1, 10));
    Future<Void> next = group.write(TestLog.append(5, 9, 1, 10));
    Future<Void> vote = other.write(new StorageWrite(new HardState(1, "n1"), 0, List.of()));
    awaitWriter();
    assertThat(List.of(waiting, next, vote)).noneMatch(Future::isComplete);
    assertThat(storage.queuedBytes()).isPositive();
    free.set(Long.MAX_VALUE);
    TestLog.await(next);
    assertThat(waiting.succeeded()).isTrue();
    TestLog.await(vote);
    assertThat(storage.queuedBytes()).isZero();
    TestLog.await(storage.close());
    assertThat(reopen().recovered().lastIndex()).isEqualTo(9);
  }

  @Test
  void aGroupThatIsClosedWhileItsWritesWaitIsFoundAsItWasBeforeThem() throws Exception {
    TestLog.await(group.write(TestLog.append(1, 3, 1, 10)));
    Future<Void> waiting = writeWithoutRoom(TestLog.append(4, 4, 1, 10));
    TestLog.await(group.close());
    StorageException refused =
        catchThrowableOfType(StorageException.class, () -> TestLog.await(waiting));
    assertThat(refused.kind()).isEqualTo(Kind.DISK_FULL);
    assertThat(refused).hasMessageContaining("Nothing was written").hasMessageContaining("free");
    free.set(Long.MAX_VALUE);
    group = TestLog.open(storage);
    assertThat(group.recovered().lastIndex()).isEqualTo(3);
    TestLog.await(group.write(TestLog.append(4, 4, 1, 10)));
  }

  @Test
  void closingTheStorageEndsWaitingWrites() throws Exception {
    TestLog.await(group.write(TestLog.append(1, 3, 1, 10)));
    Future<Void> waiting = writeWithoutRoom(TestLog.append(4, 4, 1, 10));
    TestLog.await(storage.close());
    assertThat(waiting.failed()).isTrue();
    free.set(Long.MAX_VALUE);
    assertThat(reopen().recovered().lastIndex()).isEqualTo(3);
  }

  @Test
  void changesOnlyInTheJournalAreReadOnceTheDatabaseHasSpaceForThem() throws Exception {
    BlockingQueue<Room> told = new LinkedBlockingQueue<>();
    group.roomHandler(told::add);
    CountDownLatch release = TestLog.holdWriter(storage);
    // On the writer thread, before it finds the time to give the database anything.
    Future<Void> written =
        group.write(TestLog.append(1, 3, 1, 10)).onSuccess(v -> free.set(floorBytes - 1));
    release.countDown();
    TestLog.await(written);
    assertThat(told.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS).low()).isTrue();
    Future<List<LogEntry>> read = group.read(1, 3, 1_000);
    awaitWriter();
    assertThat(read.isComplete()).isFalse();
    free.set(Long.MAX_VALUE);
    assertThat(TestLog.await(read)).isEqualTo(TestLog.entries(1, 3, 1, 10));
  }

  @Test
  void aDiskThatFillsAfterTheWritersCheckDelaysReadsAndLosesNothing() throws Exception {
    TestLog.await(storage.close());
    AtomicBoolean full = new AtomicBoolean();
    storage =
        LevelDbStorage.create(
            options,
            home ->
                full.get() && Thread.currentThread().getName().startsWith("raft-log-filer")
                    ? 0
                    : Long.MAX_VALUE);
    group = TestLog.open(storage);
    TestLog.await(group.write(TestLog.append(1, 5, 1, 10)));
    assertThat(TestLog.await(group.read(1, 5, 1_000))).hasSize(5);

    full.set(true);
    List<LogEntry> replacement = TestLog.entries(3, 4, 2, 10);
    TestLog.await(group.write(new StorageWrite(null, 3, replacement)));
    TestLog.await(group.write(TestLog.append(5, 6, 2, 10)));
    Future<List<LogEntry>> read = group.read(3, 4, 1_000);
    awaitWriter();
    assertThat(read.isComplete()).as("the database still has the replaced entries").isFalse();

    full.set(false);
    assertThat(TestLog.await(read)).isEqualTo(replacement);
    TestLog.await(storage.close());
    assertThat(TestLog.await(reopen().read(3, 6, 1_000))).isEqualTo(TestLog.entries(3, 6, 2, 10));
  }

  @Test
  void aFullDiskIsRefusedBeforeAnythingIsCreated() throws Exception {
    free.set(floorBytes - 1);
    LevelDbStorage second =
        LevelDbStorage.create(
            TestLog.options(directory.resolve("second")).setWriteBufferBytes((int) MIB),
            home -> free.get());
    StorageException refusal =
        catchThrowableOfType(StorageException.class, () -> TestLog.open(second));
    TestLog.await(second.close());
    assertThat(refusal.kind()).isEqualTo(Kind.DISK_FULL);
    assertThat(directory.resolve("second/db")).doesNotExist();
  }

  @Test
  void aFileSystemThatIsTooSmallIsRefusedAtTheStartWithTheSizeThatIsNeeded() throws Exception {
    FreeSpace small =
        new FreeSpace() {
          @Override
          public long usableBytes(Path home) {
            return 220 * MIB;
          }

          @Override
          public long totalBytes(Path home) {
            return 230 * MIB;
          }
        };
    LevelDbStorage second =
        LevelDbStorage.create(
            new LevelDbOptions(options).setDirectory(directory.resolve("second").toString()),
            small);
    StorageException refusal =
        catchThrowableOfType(StorageException.class, () -> TestLog.open(second));
    TestLog.await(second.close());
    assertThat(refusal.kind()).isEqualTo(Kind.DISK_FULL);
    assertThat(refusal)
        .hasMessageContaining("Provide " + 232 * MIB + " bytes")
        .hasMessageContaining("freeSpaceBytesMin");
  }
}
