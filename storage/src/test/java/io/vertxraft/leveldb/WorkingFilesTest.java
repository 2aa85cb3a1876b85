package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.leveldb.impl.snapshot.WorkingDirectory;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StoredSnapshot;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The working files of a state on a real disk, and what its snapshots share with them. */
@Tag("integration")
class WorkingFilesTest {
  private static final int LAYER_BYTES = 200_000;
  private static final long AMPLE = 1L << 40;

  @TempDir Path directory;

  private final Disk disk = new Disk();
  private final AtomicLong free = new AtomicLong(AMPLE);
  private final List<Throwable> corruptions = new CopyOnWriteArrayList<>();
  private long quotaBytes;
  private LevelDbStorage storage;
  private GroupStorage group;
  private Layers layers;

  /** Counts what is done to layers. */
  private static final class Disk extends DelegatingFiles {
    final AtomicLong readBytes = new AtomicLong();
    final AtomicInteger syncs = new AtomicInteger();
    final AtomicInteger open = new AtomicInteger();
    final AtomicInteger refusedOpens = new AtomicInteger();
    volatile boolean hasLinks = true;
    volatile boolean syncFails;
    volatile boolean deleteFails;

    @Override
    public void delete(Path path) throws IOException {
      if (deleteFails) {
        throw new FileSystemException(path.toString(), null, "Operation not permitted");
      }
      super.delete(path);
    }

    @Override
    public void link(Path link, Path existing) throws IOException {
      if (!hasLinks) {
        throw new UnsupportedOperationException();
      }
      super.link(link, existing);
    }

    @Override
    public OpenFile read(Path file) throws IOException {
      if (refusedOpens.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        throw new FileSystemException(file.toString(), null, "Too many open files");
      }
      return file.endsWith("manifest") ? super.read(file) : counted(super.read(file));
    }

    @Override
    public OpenFile append(Path file) throws IOException {
      return counted(super.append(file));
    }

    private OpenFile counted(OpenFile file) {
      open.incrementAndGet();
      return new OpenFile() {
        @Override
        public long bytes() throws IOException {
          return file.bytes();
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
          int bytes = file.read(into, at);
          readBytes.addAndGet(Math.max(0, bytes));
          return bytes;
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
          return file.write(from);
        }

        @Override
        public void sync() throws IOException {
          syncs.incrementAndGet();
          if (syncFails) {
            throw new IOException("No space left on device");
          }
          file.sync();
        }

        @Override
        public void close() throws IOException {
          open.decrementAndGet();
          file.close();
        }
      };
    }

    /** Returns how many whole layers have been read since the last call. */
    long layersRead() {
      return readBytes.getAndSet(0) / LAYER_BYTES;
    }
  }

  @BeforeEach
  void start() throws Exception {
    FreeSpace space =
        new FreeSpace() {
          @Override
          public long usableBytes(Path home) {
            return free.get();
          }

          @Override
          public long totalBytes(Path home) {
            return AMPLE;
          }
        };
    storage =
        LevelDbStorage.create(TestLog.options(directory).setQuotaBytes(quotaBytes), space, disk);
    group = TestLog.open(storage);
    layers = new Layers(group.snapshots(), LAYER_BYTES);
    layers.files().corruptionHandler(corruptions::add);
  }

  @AfterEach
  void stop() throws Exception {
    await(group.close());
    await(storage.close());
  }

  private void restart() throws Exception {
    stop();
    start();
    disk.readBytes.set(0);
  }

  private Path working() {
    return directory.resolve(WorkingDirectory.NAME);
  }

  private List<Path> workingFiles() throws IOException {
    return disk.list(working());
  }

  private void corrupt(long index, int position) throws IOException {
    Path snapshot = new SnapshotPaths(directory, "g1").snapshot(index);
    try (RandomAccessFile file =
        new RandomAccessFile(snapshot.resolve("files/" + Layers.name(position)).toFile(), "rw")) {
      file.seek(1_000);
      file.writeLong(42);
    }
  }

  private static void assertCorrupt(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StorageException.class, e -> assertThat(e.kind()).isEqualTo(Kind.CORRUPT));
  }

  @Test
  void workingFilesExistOnlyFromTheFirstUntilTheClose() throws Exception {
    assertThat(working()).doesNotExist();
    StateFile kept = layers.write(1);
    layers.write(2).delete();
    layers.files().create().close();
    Await.until(() -> workingFiles().size() == 1);
    assertThat(kept.sha256()).isEqualTo(Digests.sha256Hex(Layers.read(kept)));

    await(group.close());
    assertThat(workingFiles()).isEmpty();
    assertThat(disk.open).hasValue(0);
    assertThatThrownBy(() -> layers.write(3)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> Layers.read(kept)).isInstanceOf(IOException.class);
    await(storage.close());
    assertThat(working()).doesNotExist();
  }

  @Test
  void aStartDiscardsTheFilesOfAKilledProcess() throws Exception {
    stop();
    Files.writeString(Files.createDirectory(working()).resolve("g1.1"), "left");
    start();
    assertThat(working()).doesNotExist();
  }

  @Test
  void theVolumeIsTheFileSystemOrASmallerQuota() throws Exception {
    assertThat(group.volumeBytes()).isEqualTo(AMPLE);
    quotaBytes = 4L << 30;
    restart();
    assertThat(group.volumeBytes()).isEqualTo(quotaBytes);
  }

  @Test
  void anEventLoopMustNotRead() throws Exception {
    StateFile file = layers.write(1);
    Vertx vertx = Vertx.vertx();
    Promise<Void> read = Promise.promise();
    vertx.runOnContext(now -> read.fail(Assertions.catchThrowable(() -> Layers.read(file))));
    await(read.future().otherwiseEmpty());
    await(vertx.close());
    assertThat(read.future().cause()).isInstanceOf(AssertionError.class);
  }

  @Test
  void interruptsAndEvictionsFailNoRead() throws Exception {
    Layers small = new Layers(group.snapshots(), 100);
    List<StateFile> files = new ArrayList<>();
    while (files.size() < WorkingDirectory.OPEN_MAX + 50) {
      files.add(small.write(files.size()));
    }
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Callable<Void> reader =
        () -> {
          threads.add(Thread.currentThread());
          for (int i = 0; i < 10_000; i++) {
            int layer = i % 2 == 0 ? 0 : i / 2 % files.size();
            assertThat(Layers.read(files.get(layer))).isEqualTo(small.content(layer));
            if (i % 10 == 0) {
              threads.forEach(Thread::interrupt);
            }
          }
          return null;
        };
    ExecutorService pool = Executors.newFixedThreadPool(4);
    try {
      for (var done : pool.invokeAll(Collections.nCopies(4, reader))) {
        done.get();
      }
    } finally {
      pool.shutdown();
    }

    Thread.currentThread().interrupt();
    Layers.read(files.get(1));
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void theOpenDescriptorsAreBounded() throws Exception {
    for (int i = 0; i < WorkingDirectory.OPEN_MAX + 50; i++) {
      Layers.read(new Layers(group.snapshots(), 100).write(i));
    }
    assertThat(disk.open).hasValue(WorkingDirectory.OPEN_MAX);
  }

  @Test
  void aReadWaitsForAFreeDescriptor() throws Exception {
    StateFile file = layers.write(1);
    disk.refusedOpens.set(3);
    assertThat(Layers.read(file)).isEqualTo(layers.content(1));
  }

  @Test
  void aSnapshotSyncsAndReadsOnlyItsNewLayers() throws Exception {
    StateFile first = layers.write(1);
    StateFile second = layers.write(2);
    assertThat(layers.save(10, first, second)).isEqualTo(layers.manifest(10, 1, 2));
    assertThat(disk.layersRead()).isEqualTo(2);
    assertThat(disk.syncs.getAndSet(0)).isEqualTo(2);

    SnapshotManifest next = layers.save(20, layers.write(3), first, second);
    assertThat(disk.layersRead()).isEqualTo(1);
    assertThat(disk.syncs).hasValue(1);
    assertThat(layers.files().unsharedBytes(next)).isZero();
    first.delete();
    assertThat(layers.files().unsharedBytes(next)).isEqualTo(LAYER_BYTES);
    await(group.write(TestLog.append(1, 1, 1, 10)));
    assertThat(group.room().budget().snapshotBytes()).isZero();
  }

  @Test
  void aStartReadsItsLayersOnlyAfterTheLoad() throws Exception {
    layers.save(10, layers.write(1), layers.write(2));
    restart();
    List<StateFile> loaded = layers.load(10);
    layers.save(20, loaded.get(1));
    assertThat(disk.layersRead()).isZero();

    await(group.snapshots().delete(10));
    layers.verifyLoaded();
    assertThat(disk.layersRead()).isEqualTo(2);
    assertThat(Layers.read(loaded.get(0))).isEqualTo(layers.content(1));
    assertThat(corruptions).isEmpty();
  }

  @Test
  void withoutHardLinksTheFilesAreCopiedAndCountedInFull() throws Exception {
    disk.hasLinks = false;
    SnapshotManifest saved = layers.save(10, layers.write(1), layers.write(2));
    assertThat(layers.files().unsharedBytes(saved)).isEqualTo(2 * LAYER_BYTES);
    await(group.write(TestLog.append(1, 1, 1, 10)));
    assertThat(group.room().budget().snapshotBytes()).isEqualTo(2 * LAYER_BYTES);
    restart();
    assertThat(Layers.read(layers.load(10).get(1))).isEqualTo(layers.content(2));
    assertThat(layers.receive(20, 2, 3)).containsExactly(3);

    corrupt(10, 0);
    assertCorrupt(() -> layers.load(10));
  }

  @Test
  void aDownloadFetchesAndHashesOnlyWhatTheMemberLacks() throws Exception {
    layers.save(10, layers.write(1), layers.write(2));
    restart();
    layers.write(3);
    assertThat(layers.receive(20, 4, 3, 2, 1)).containsExactly(4);
    assertThat(disk.layersRead()).as("3 twice, and 4 once").isEqualTo(3);
    assertThat(Layers.read(layers.load(20).get(1))).isEqualTo(layers.content(3));
  }

  @Test
  void anInterruptedDownloadKeepsItsLayersUnderOtherNames() throws Exception {
    SnapshotDraft draft = await(group.snapshots().receive(layers.manifest(10, 1, 2, 3)));
    Layers.send(draft, 0, Buffer.buffer(layers.content(1)));
    Layers.send(draft, 1, Buffer.buffer(layers.content(2)));
    Layers.send(draft, 2, Buffer.buffer(layers.content(3)).slice(0, 99));
    restart();
    assertThat(layers.receive(20, 3, 1, 4, 2)).containsExactly(3, 4);
  }

  @Test
  void aDownloadDoesNotAppendToAStaleLink() throws Exception {
    Layers shorter = new Layers(group.snapshots(), 100);
    StateFile shared = shorter.write(1);
    await(await(group.snapshots().receive(layers.manifest(20, 1))).close());
    Path source = workingFiles().get(0);
    Files.createLink(receiving().resolve("files/" + Layers.name(0)), source);

    assertThat(layers.receive(20, 1)).containsExactly(1);
    assertThat(source).hasSize(shared.bytes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAbandonedDownloadStaysUntilASnapshotReachesItsIndex(boolean restarts) throws Exception {
    SnapshotDraft draft = await(group.snapshots().receive(layers.manifest(20, 1, 2)));
    Layers.send(draft, 0, Buffer.buffer(layers.content(1)));
    await(draft.close());
    layers.save(19, layers.write(3));
    draft = await(group.snapshots().receive(layers.manifest(20, 1, 2)));
    assertThat(draft.bytes(Layers.name(0))).isEqualTo(LAYER_BYTES);
    await(draft.close());
    if (restarts) {
      restart();
    }

    layers.save(20, layers.write(4));
    Await.until(() -> !Files.exists(receiving()));
  }

  private Path receiving() {
    return new SnapshotPaths(directory, "g1").receiving();
  }

  @Test
  void aTransferVerifiesOnlyTheLayersThatItReads() throws Exception {
    layers.save(10, layers.write(1), layers.write(2), layers.write(3));
    corrupt(10, 2);
    disk.layersRead();
    StoredSnapshot open = await(group.snapshots().open(10));
    await(open.read(Layers.name(0), 0, 10, false));
    await(open.read(Layers.name(0), 10, 10, false));
    assertThat(disk.layersRead()).isEqualTo(1);

    assertCorrupt(() -> await(open.read(Layers.name(2), 0, 10, false)));
    assertThat(corruptions).as("the state shares it").hasSize(1);
  }

  @Test
  void aCorruptLayerIsReusedFromNoSnapshotEvenAfterARestart() throws Exception {
    StateFile first = layers.write(1);
    layers.save(10, first, layers.write(2));
    layers.save(20, first, layers.write(3));
    corrupt(20, 0);
    restart();
    layers.load(20);
    assertCorrupt(layers::verifyLoaded);
    assertThat(corruptions).hasSize(1);

    restart();
    assertCorrupt(() -> layers.load(20));
    assertCorrupt(() -> layers.load(10));
    assertThat(layers.receive(30, 1, 2, 3)).containsExactly(1);
    restart();
    assertThat(Layers.read(layers.load(30).get(0))).isEqualTo(layers.content(1));
    assertThat(disk.layersRead()).as("the new snapshot is trusted").isEqualTo(1);
  }

  @Test
  void aNewLayerThatIsCorruptOrCannotBeSyncedEntersNoSnapshot() throws Exception {
    StateFile changed = layers.write(1);
    Files.write(workingFiles().get(0), layers.content(2));
    assertCorrupt(() -> layers.save(10, changed));
    disk.syncFails = true;
    assertCorrupt(() -> layers.save(10, layers.write(3)));
    assertThat(corruptions).hasSize(2);
    assertThat(group.snapshots().list()).isEmpty();
  }

  @Test
  void aWorkingFileThatADownloadCannotSyncIsCorrupt() throws Exception {
    layers.write(1);
    disk.syncFails = true;

    SnapshotDraft draft = await(group.snapshots().receive(layers.manifest(20, 1)));
    assertThat(draft.bytes(Layers.name(0))).isZero();
    assertThat(corruptions).hasSize(1);
  }

  @Test
  void aLowDiskTakesTheMissingLayersThatFit() throws Exception {
    layers.save(10, layers.write(1), layers.write(2));
    long floor = DiskSpaceGuard.snapshotFloorBytes(TestLog.options(directory).settings());
    free.set(floor + LAYER_BYTES);
    await(group.write(TestLog.append(1, 1, 1, 10)));
    Await.until(() -> group.room().low());

    assertThat(layers.receive(20, 1, 2, 3)).containsExactly(3);
    assertThatThrownBy(() -> layers.receive(30, 1, 4, 5))
        .isInstanceOfSatisfying(
            StorageException.class, e -> assertThat(e.kind()).isEqualTo(Kind.DISK_FULL));
  }

  @Test
  void aFlushMayUseWhatASnapshotMayAndLeavesNothingWhenItFails() throws Exception {
    long floor = DiskSpaceGuard.snapshotFloorBytes(TestLog.options(directory).settings());
    free.set(floor + LAYER_BYTES);
    layers.write(1);
    free.set(floor + 10);
    assertThatThrownBy(() -> layers.write(2))
        .isInstanceOf(IOException.class)
        .cause()
        .isInstanceOfSatisfying(
            StorageException.class, e -> assertThat(e.kind()).isEqualTo(Kind.DISK_FULL));
    assertThat(workingFiles()).hasSize(1);
  }

  @Test
  void aScrubFailsWhileALayerCannotBeDeleted() throws Exception {
    StateFile layer = layers.write(1);
    disk.deleteFails = true;
    layer.delete();
    await(group.purge(0));
    assertThatThrownBy(() -> await(group.scrub()))
        .hasMessageContaining(workingFiles().get(0).toString());

    disk.deleteFails = false;
    await(group.scrub());
    assertThat(workingFiles()).isEmpty();
  }
}
