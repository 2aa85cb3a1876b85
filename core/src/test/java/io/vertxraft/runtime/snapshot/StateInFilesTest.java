package io.vertxraft.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.MemorySnapshots;
import io.vertxraft.runtime.MemoryWorkingFiles;
import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member does about the corruption, the disk space and the size of a state in files. */
class StateInFilesTest {
  private static final int LAYER_BYTES = 100_000;
  private static final long SECOND = 1_000_000_000L;
  private static final IOException FULL =
      new IOException(new StorageException(StorageException.Kind.DISK_FULL, "full"));

  private final Map<String, LayeredCounter> states = new TreeMap<>();
  private DirectoryGroup group;
  private Consumer<LayeredCounter> atStart = state -> {};

  /** Starts members whose snapshot at the count 1 has two layers. */
  private void startAll(Consumer<SnapshotOptions> options, String... ids) throws IOException {
    group = new DirectoryGroup(ids);
    group.options = all -> options.accept(all.getSnapshots());
    List.of(ids).forEach(this::install);
    group.startAll();
    group.increment("n1");
    for (String id : ids) {
      group.until(() -> group.counter(id).count == 1);
      states.get(id).addLayer(1, LAYER_BYTES);
      states.get(id).addLayer(2, LAYER_BYTES);
      group.await(group.node(id).snapshot());
    }
  }

  private void startThree() throws IOException {
    startAll(options -> {}, "n1", "n2", "n3");
  }

  private void install(String id) {
    group.directory(id).evaluating =
        counter -> {
          states.put(id, new LayeredCounter(counter));
          atStart.accept(states.get(id));
          return states.get(id);
        };
  }

  private void restart(String id) {
    group.crash(id);
    install(id);
    group.start(id);
  }

  private MemoryWorkingFiles files(String id) {
    return group.directory(id).snapshots.workingFiles();
  }

  private Future<Buffer> localRead(String id) {
    return group.node(id).read(Consistency.LOCAL, Buffer.buffer());
  }

  private void assertServesNothing(String id) {
    assertThat(group.failureOf(localRead(id)))
        .isInstanceOfSatisfying(
            Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.DIVERGED));
    assertThat(group.alarmTexts(id)).contains("cannot be read");
    assertThat(group.node(id).stuckEntry()).isNull();
    assertThat(group.status(id).getState()).isEqualTo(NodeState.RUNNING);
  }

  private void assertRefilled(String id) {
    group.until(() -> !group.status(id).isIsolated() && !group.status(id).isRecovering());
    group.advance(5_000);
    long count = group.increment(group.leaders().get(0));
    group.until(() -> group.counter(id).count >= count);
    assertThat(group.await(localRead(id)).getLong(0)).isEqualTo(count);
    assertThat(group.alarms(id)).isEmpty();
    assertThat(files(id).present).hasSize(2);
    assertThat(group.directory(id).discarded).as("the log is kept").isNull();
  }

  @Test
  void aFollowerWhoseReadFailsLoadsTheLeadersState() throws IOException {
    startThree();
    long shared = group.status("n3").getSnapshots().getLastIndex();
    states.get("n3").isCorrupt = true;
    group.increment("n1");
    group.until(() -> group.status("n3").isIsolated());
    assertServesNothing("n3");
    assertThat(files("n3").distrustsSnapshots).isTrue();
    assertRefilled("n3");
    assertThat(group.directory("n3").snapshots.published).doesNotContainKey(shared);
  }

  @Test
  void aLeaderWithholdsItsReplyAndTransfersTheLeadership() throws IOException {
    startThree();
    states.get("n1").isCorrupt = true;
    Future<Buffer> reply = group.submit("n1", "+");
    assertThat(reply.cause()).isInstanceOf(RaftException.Unknown.class);
    assertServesNothing("n1");
    assertRefilled("n1");
    assertThat(group.counter("n1").count).isEqualTo(3);
  }

  @Test
  void itsLogKeepsCountingWhileAnotherMemberIsDown() throws IOException {
    startThree();
    group.crash("n2");
    group.drops = packet -> packet.message() instanceof SnapshotRequest;
    files("n3").corruptionHandler.accept(new IOException("a hash differs"));
    int batches = states.get("n3").batches;
    for (int i = 0; i < 5; i++) {
      group.increment("n1");
      group.advance(10_000);
    }
    assertServesNothing("n3");
    assertThat(states.get("n3").batches).isEqualTo(batches);

    group.heal();
    group.start("n2");
    assertRefilled("n3");
  }

  @Test
  void aBatchInFlightYieldsNoReplyOnceTheVerificationFails() throws IOException {
    startThree();
    Promise<Void> applied = Promise.promise();
    group.counter("n3").delay = applied::future;
    group.increment("n1");
    group.until(() -> states.get("n3").batches == 2);
    long appliedIndex = group.status("n3").getAppliedIndex();
    files("n3").corruptionHandler.accept(new IOException("a hash differs"));
    applied.complete();
    group.run();
    assertThat(group.status("n3").getAppliedIndex()).isEqualTo(appliedIndex);
    assertRefilled("n3");
  }

  @Test
  void aReplayThatFailsEndsInARefill() throws IOException {
    startThree();
    group.increment("n1");
    group.crash("n3");
    install("n3");
    group.partition("n3");
    group.start("n3");
    group.until(() -> group.counter("n3").count == 1);
    states.get("n3").isCorrupt = true;
    group.heal();
    group.until(() -> group.status("n3").isIsolated());
    assertRefilled("n3");
  }

  @Test
  void soDoLoadsThatFailAtTheStartAndInTheRefill() throws IOException {
    startThree();
    atStart = state -> state.failingLoads = 2;
    restart("n3");
    assertServesNothing("n3");
    assertRefilled("n3");
    assertThat(states.get("n3").failingLoads).isEqualTo(-1);
  }

  @Test
  void twoCorruptMembersDoNotCopyEachOther() throws IOException {
    startThree();
    states.get("n1").isCorrupt = true;
    states.get("n2").isCorrupt = true;
    group.submit("n1", "+");
    group.until(() -> group.status("n2").isIsolated());
    assertRefilled("n1");
    assertRefilled("n2");
    assertThat(group.counter("n2").count).isEqualTo(4);
  }

  @Test
  void theOnlyMemberStopsAndNamesTheBackup() throws IOException {
    startAll(options -> {}, "n1");
    states.get("n1").isCorrupt = true;
    assertThat(group.failureOf(group.submit("n1", "+")))
        .isInstanceOf(RaftException.Fatal.class)
        .hasMessageContaining("restore a backup");
    assertThat(group.node("n1").stuckEntry()).isNull();
    assertThat(files("n1").distrustsSnapshots).isTrue();
  }

  @Test
  void theVerificationAfterAStartUsesAQuarterOfTheTime() throws IOException {
    startAll(options -> {}, "n1");
    group.crash("n1");
    install("n1");
    AtomicInteger verified = new AtomicInteger();
    files("n1").verification = () -> after(SECOND).map(done -> verified.incrementAndGet() < 100);
    group.start("n1");
    group.await(group.node("n1").whenReady());
    assertThat(verified).hasValueLessThan(2);
    group.advance(40_000);
    assertThat(verified).hasValueBetween(10, 11);
  }

  @Test
  void nothingIsDeletedUntilTheLayersOfTheStartAreVerified() throws IOException {
    startAll(options -> {}, "n1");
    group.increment("n1");
    group.await(group.node("n1").snapshot());
    List<Long> atTheStart = group.status("n1").getSnapshots().getKept();
    Promise<Boolean> verification = Promise.promise();
    group.crash("n1");
    install("n1");
    files("n1").verification = verification::future;
    group.start("n1");
    group.await(group.node("n1").whenReady());
    group.increment("n1");
    group.await(group.node("n1").snapshot());
    states.get("n1").files.whenWritable(FULL);
    group.advance(3_000);
    setHeadroom(-1);
    assertThat(group.status("n1").getSnapshots().getKept()).hasSize(3).containsAll(atTheStart);

    verification.complete(false);
    group.advance(3_000);
    assertThat(group.status("n1").getSnapshots().getKept()).hasSize(1);
  }

  private Future<Void> after(long nanos) {
    Promise<Void> due = Promise.promise();
    group.directory("n1").scheduler.schedule(nanos, due::complete);
    return due.future();
  }

  @Test
  void theSaveTimeoutAppliesToEachLayer() throws IOException {
    startAll(options -> options.setSaveTimeoutMs(3_000), "n1");
    group.increment("n1");
    AtomicInteger links = new AtomicInteger();
    files("n1").saveDelay = () -> after(2 * SECOND * links.incrementAndGet());
    assertThat(group.await(group.node("n1").snapshot()).getOutcome())
        .isEqualTo(SnapshotOutcome.TAKEN);

    group.increment("n1");
    assertThat(group.failureOf(group.node("n1").snapshot())).hasMessageContaining("saveTimeoutMs");
  }

  @Test
  void theOtherTimeoutsGrowWithTheLayers() throws IOException {
    startAll(options -> {}, "n1");
    SnapshotManifest small = group.directory("n1").snapshots.list().get(0);
    String hash = small.files().get(0).sha256();
    SnapshotManifest large =
        small.withFiles(
            List.of(
                new SnapshotFile(WorkingFiles.LAYER_PREFIX + 1, 5L << 30, hash),
                new SnapshotFile("rows", 5L << 30, hash)));
    assertThat(Timeouts.nanosFor(large, 1_000)).isEqualTo(6 * SECOND);
  }

  @Test
  void theReplayDoesNotGrowWithTheLayers() throws IOException {
    startAll(options -> {}, "n1");
    states.get("n1").addLayer(3, 16 << 20);
    group.increment("n1");
    long saved = group.await(group.node("n1").snapshot()).getLastIndex();
    restart("n1");
    group.await(group.node("n1").whenReady());
    while (group.counter("n1").count < SnapshotOptions.DEFAULT_ENTRIES + 2) {
      IntStream.range(0, 999).forEach(i -> group.node("n1").apply(Buffer.buffer("+")));
      group.increment("n1");
    }
    assertThat(group.status("n1").getSnapshots().getLogBytes()).isLessThan(16 << 20);
    assertThat(group.status("n1").getSnapshots().getLastIndex()).isGreaterThan(saved);
  }

  private void setHeadroom(long bytes) {
    group
        .directory("n1")
        .room(new Room(false, 1L << 30, "", 1L << 31, 1_000, new DiskBudget(bytes, 0, 1_000)));
    group.advance(3_000);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 2"})
  void onlyADownloadOfLayersFreesOlderSnapshots(boolean hasLayers, int kept) throws IOException {
    startThree();
    group.increment("n1");
    group.until(() -> group.counter("n3").count == 2);
    group.await(group.node("n3").snapshot());
    if (!hasLayers) {
      states.get("n1").layers.clear();
    }
    MemorySnapshots snapshots = group.directory("n3").snapshots;
    snapshots.fault(MemorySnapshots.Step.RECEIVE, MemorySnapshots.Fault.FAILS);
    files("n3").corruptionHandler.accept(new IOException("a hash differs"));
    group.increment("n1");
    group.advance(20_000);

    assertThat(snapshots.calls).containsKey(MemorySnapshots.Step.RECEIVE);
    assertThat(snapshots.list()).hasSize(kept);
  }

  @Test
  void onlyReplacedLayersCountAsSpaceThatSnapshotsCanFree() throws IOException {
    startAll(options -> {}, "n1");
    group.increment("n1");
    long saved = group.await(group.node("n1").snapshot()).getLastIndex();
    group.increment("n1");
    setHeadroom(LAYER_BYTES / 2);
    assertThat(group.status("n1").getSnapshots().getKept()).hasSize(2).startsWith(saved);

    states.get("n1").layers.remove(0).delete();
    setHeadroom(LAYER_BYTES / 2);
    assertThat(group.status("n1").getSnapshots().getKept())
        .singleElement()
        .matches(index -> index > saved);
  }

  @Test
  void aWriteWithoutSpaceEndsOnlyASaveThatWaitsForIt() throws IOException {
    startAll(options -> {}, "n1");
    setHeadroom(1L << 29);
    group.increment("n1");
    files("n1").saveDelay = () -> after(5 * SECOND);
    Future<SnapshotResult> linking = group.node("n1").snapshot();
    group.run();
    states.get("n1").files.whenWritable(FULL);
    assertThat(group.await(linking).getOutcome()).isEqualTo(SnapshotOutcome.TAKEN);

    group.increment("n1");
    states.get("n1").flushed = Promise.<Void>promise().future();
    Future<SnapshotResult> waiting = group.node("n1").snapshot();
    group.run();
    group.await(states.get("n1").files.whenWritable(FULL));
    assertThat(waiting.failed()).isTrue();
    assertThat(group.alarmTexts("n1")).contains("the disk has no space for a snapshot");
  }

  @Test
  void aFlushOnAFullDiskFreesOlderSnapshotsAndBacksOff() throws IOException {
    startAll(options -> {}, "n1");
    group.increment("n1");
    group.await(group.node("n1").snapshot());
    List<Long> pauses = new ArrayList<>();
    for (int attempt = 0; attempt < 6; attempt++) {
      long began = group.directory("n1").scheduler.nanoTime();
      group.await(states.get("n1").files.whenWritable(FULL));
      pauses.add((group.directory("n1").scheduler.nanoTime() - began) / SECOND);
    }
    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 16L);
    assertThat(group.status("n1").getSnapshots().getKept()).hasSize(1);

    Future<Void> due = states.get("n1").files.whenWritable(FULL);
    group.node("n1").close();
    assertThat(group.failureOf(due)).isInstanceOf(Rejected.class);
  }

  @Test
  void aPurgeWaitsForASlowSaveButNotForAFlushOnAFullDisk() throws IOException {
    startAll(options -> {}, "n1");
    files("n1").saveDelay = () -> after(100 * SECOND).compose(slow -> failingFlush());
    Future<Map<String, String>> purged = group.node("n1").purge();
    group.advance(90_000);
    assertThat(purged.isComplete()).isFalse();

    group.advance(80_000);
    assertThat(purged.result()).containsOnlyKeys("n1");
    assertThat(purged.result().get("n1")).contains("no disk space");
  }

  private Future<Void> failingFlush() {
    return states.get("n1").files.whenWritable(FULL).compose(due -> failingFlush());
  }

  @Test
  void thePurgeOfAWitnessBlamesTheMemberThatIsDown() {
    group = new DirectoryGroup("n1", "n2", "n3");
    group.options =
        all ->
            all.setMembers(
                List.of(
                    DirectoryGroup.member("n1"),
                    DirectoryGroup.member("n2"),
                    DirectoryGroup.member("n3").asWitness()));
    group.directory("n3").evaluating = counter -> StateMachine.witness();
    group.startAll();
    group.crash("n2");

    Future<Map<String, String>> purged = group.node("n1").purge();
    group.advance(70_000);
    assertThat(purged.result().get("n3")).contains("a member with data");
  }
}
