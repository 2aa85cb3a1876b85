package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many groups share their syncs and files, and deleted ones give their space back. */
class ManyGroupsTest {
  private static final int GROUPS = Integer.getInteger("storage.groups", 200);

  @TempDir Path home;

  private static <T> List<T> all(IntFunction<Future<T>> call) throws Exception {
    return await(Future.all(IntStream.range(0, GROUPS).mapToObj(call).toList())).list();
  }

  private static List<GroupStorage> openAll(TestHost host) throws Exception {
    return all(i -> host.storage().open(TestHost.identity("g" + i), Runnable::run));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyGroupKeepsItsOwnRecords(boolean hosted) throws Exception {
    try (TestHost host = TestHost.start(home)) {
      if (hosted) {
        all(i -> host.catalog().create("g" + i, TestHost.RECORD));
      }
      List<GroupStorage> groups = openAll(host);
      all(i -> groups.get(i).putMetadata("key", -1));
      all(i -> groups.get(i).requireVoters(Set.of("n1", "m" + i)));
      all(i -> groups.get(i).rememberGroup(i + 1));
      all(i -> groups.get(i).putMetadata("key", i));
      all(
          i -> {
            groups.get(i).events().append(("event " + i).getBytes(UTF_8));
            groups.get(i).events().mark(("mark " + i).getBytes(UTF_8));
            return groups.get(i).events().read();
          });
    }
    assertThat(StorageOwner.of(home).formatVersion()).isEqualTo(hosted ? 7 : 5);
    assertThat(StorageOwner.of(home).groups())
        .hasSize(GROUPS)
        .allMatch(group -> group.voters().contains(group.groupId().replace('g', 'm')));
    assertThat(home.resolve("events").toFile().list())
        .hasSize(18)
        .filteredOn(name -> !name.endsWith(".mark"))
        .containsExactlyInAnyOrder("history", "marks");
    try (TestHost host = TestHost.start(home)) {
      List<GroupStorage> groups = openAll(host);
      for (int i = 0; i < GROUPS; i++) {
        assertThat(groups.get(i).groupIdentity()).isEqualTo(i + 1);
        assertThat(groups.get(i).metadata()).isEqualTo(Map.of("key", (long) i));
        assertThat(await(groups.get(i).events().read()))
            .map(bytes -> new String(bytes, UTF_8))
            .containsExactly("event " + i, "mark " + i);
      }
    }
  }

  @Test
  void queuedCreationsShareOneBatch() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      host.create("first");
      CountDownLatch hold = TestLog.holdWriter(host.storage());
      List<Future<Long>> sizes = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        sizes.add(
            host.catalog()
                .create("g" + i, TestHost.RECORD)
                .map(replica -> home.resolve("catalog.copy").toFile().length()));
      }
      assertThat(host.catalog().stalledNanos()).isPositive().isLessThan(Long.MAX_VALUE);
      hold.countDown();
      assertThat(await(Future.all(sizes)).<Long>list())
          .containsOnly(Files.size(home.resolve("catalog.copy")));
    }
  }

  @Test
  void metadataStaysInOrderWithTheWritesOfItsGroup() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      GroupStorage group = host.open("g1");
      List<Integer> completed = new CopyOnWriteArrayList<>();
      List<Future<Void>> changes = new ArrayList<>();
      CountDownLatch hold = TestLog.holdWriter(host.storage());
      for (int i = 0; i < 6; i++) {
        int step = i;
        Future<Void> change =
            i % 2 == 0
                ? group.write(TestLog.append(i / 2 + 1, i / 2 + 1, 1, 9))
                : group.putMetadata("key", i);
        changes.add(change.andThen(done -> completed.add(step)));
      }
      hold.countDown();
      await(Future.all(changes));
      assertThat(completed).containsExactly(0, 1, 2, 3, 4, 5);
    }
  }

  @Test
  void aFailedStorageIsStalledPermanentlyAndChangesNothing() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      host.create("g1");
      Files.delete(home.resolve("catalog"));
      Files.createDirectory(home.resolve("catalog"));
      assertThatThrownBy(() -> host.create("g2")).isInstanceOf(StorageException.class);
      assertThat(host.catalog().stalledNanos()).isEqualTo(Long.MAX_VALUE);
      assertThatThrownBy(() -> host.destroy("g1")).isInstanceOf(StorageException.class);
    }
    Files.delete(home.resolve("catalog"));
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("g1");
    }
  }

  @Test
  void aFullDiskRefusesACreationAndKeepsTheFormat() throws Exception {
    AtomicBoolean full = new AtomicBoolean();
    FreeSpace space = directory -> full.get() ? 0 : 1L << 40;
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(home), space);
    GroupCatalog catalog = await(storage.catalog("c", "n1", Runnable::run));
    try (TestHost host = new TestHost(storage, catalog)) {
      full.set(true);
      assertThatThrownBy(() -> host.create("g1")).hasMessageContaining("free some space");
      assertThat(StorageOwner.of(home).formatVersion()).isEqualTo(5);
      full.set(false);
      host.create("g1");
      host.assertEmpty("g1");
    }
  }

  @Test
  void deletedGroupsGiveTheirSpaceBack() throws Exception {
    LevelDbOptions options = TestLog.options(home).journalSegmentBytes(64 * 1024);
    try (TestHost host = TestHost.start(options)) {
      for (int life = 0; life < 4; life++) {
        host.create("g1");
        GroupStorage group = host.open("g1");
        for (int from = 1; from < 400; from += 20) {
          await(group.write(new StorageWrite(null, 0, TestLog.entries(from, from + 19, 1, 2_000))));
        }
        await(group.close());
        assertThat(segments()).isGreaterThanOrEqualTo(15);
        host.destroy("g1");
        assertThat(segments()).isLessThanOrEqualTo(4);
      }
      assertThat(home.resolve("watermark")).hasSize(4096);
    }
  }

  private long segments() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("db/journal"))) {
      return files.filter(file -> file.getFileName().toString().startsWith("segment-")).count();
    }
  }
}
