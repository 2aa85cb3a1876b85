package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.leveldb.ModelDisk.Aftermath;
import io.vertxraft.leveldb.ModelDisk.Fault;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.snapshot.GroupSnapshots;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread;
import io.vertxraft.leveldb.impl.snapshot.WorkingDirectory;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A fault at any file operation on layers harms no snapshot, loses none that was acknowledged, and
 * yields no wrong byte. Each action runs once for every call and every fault.
 */
class WorkingFilesFaultTest {
  private static final Path HOME = Path.of("/data").toAbsolutePath();
  private static final Map<Long, int[]> STATES =
      Map.of(10L, new int[] {1, 2}, 20L, new int[] {1, 3}, 30L, new int[] {4, 1, 5, 3});

  enum Action {
    FLUSH_AND_SAVE,
    LOAD_AND_VERIFY,
    RECEIVE,
    RECEIVE_AFTER_CORRUPTION
  }

  /** One process on a disk. */
  private static final class Life implements AutoCloseable {
    final SnapshotThread thread = new SnapshotThread("snapshots of a test", new Vitals());
    final Layers layers;

    Life(ModelDisk disk) throws IOException {
      WorkingDirectory.discard(disk, HOME);
      GroupSnapshots snapshots = SnapshotFaultTest.open(disk, thread);
      layers = new Layers(snapshots, 100);
    }

    List<Long> listed() {
      return layers.snapshots().list().stream().map(SnapshotManifest::lastIndex).toList();
    }

    void load(long index) throws Exception {
      List<StateFile> loaded = layers.load(index);
      layers.verifyLoaded();
      for (int i = 0; i < loaded.size(); i++) {
        assertThat(Layers.read(loaded.get(i))).isEqualTo(layers.content(STATES.get(index)[i]));
      }
    }

    @Override
    public void close() {
      assertThat(thread.close(TimeUnit.SECONDS.toNanos(20))).isTrue();
    }
  }

  /** Two snapshots that share a layer, and an interrupted download with other names. */
  private static ModelDisk furnished() throws Exception {
    ModelDisk disk = new ModelDisk(HOME.getRoot());
    FileTrees.createDirectories(disk, HOME);
    try (Life life = new Life(disk)) {
      Layers layers = life.layers;
      StateFile shared = layers.write(1);
      layers.save(10, shared, layers.write(2));
      layers.save(20, shared, layers.write(3));
      SnapshotDraft begun = TestLog.await(layers.snapshots().receive(layers.manifest(25, 5, 6)));
      Layers.send(begun, 0, Buffer.buffer(layers.content(5)));
    }
    return disk;
  }

  /** Returns whether snapshot 30 was acknowledged. */
  private static boolean act(Action action, Life life, List<StateFile> state) throws Exception {
    Layers layers = life.layers;
    if (action == Action.RECEIVE_AFTER_CORRUPTION) {
      layers.files().distrustSnapshots();
    }
    switch (action) {
      case FLUSH_AND_SAVE ->
          layers.save(30, layers.write(4), state.get(0), state.get(2), state.get(1));
      case LOAD_AND_VERIFY -> life.load(10);
      case RECEIVE, RECEIVE_AFTER_CORRUPTION -> layers.receive(30, STATES.get(30L));
    }
    return action != Action.LOAD_AND_VERIFY;
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  void aPowerCutAtAnyCallLosesNothing(Action action) throws Exception {
    atEveryCall(action, Fault.POWER_CUT, Aftermath.LOST);
  }

  @ParameterizedTest
  @EnumSource(Action.class)
  @Tag("search")
  void noFaultAtAnyCallLosesAnything(Action action) throws Exception {
    for (Fault fault : Fault.values()) {
      for (Aftermath aftermath : SnapshotFaultTest.aftermaths(fault)) {
        atEveryCall(action, fault, aftermath);
      }
    }
  }

  private static void atEveryCall(Action action, Fault fault, Aftermath aftermath)
      throws Exception {
    ModelDisk furnished = furnished();
    int call = 1;
    while (survives(furnished.copy(), action, fault, call, aftermath)) {
      call++;
    }
    assertThat(call).as("calls of %s", action).isGreaterThan(20);
  }

  /** Returns whether there was such a call. */
  private static boolean survives(
      ModelDisk disk, Action action, Fault fault, int call, Aftermath aftermath) throws Exception {
    String what = format("%s with %s at call %d, then %s", action, fault, call, aftermath);
    boolean acknowledged = false;
    boolean reached;
    try (Life life = new Life(disk)) {
      List<StateFile> state = new ArrayList<>(life.layers.load(20));
      state.add(life.layers.write(action == Action.FLUSH_AND_SAVE ? 5 : 4));
      AtomicInteger corruptions = new AtomicInteger();
      life.layers.files().corruptionHandler(cause -> corruptions.incrementAndGet());
      disk.arm(call, fault);
      try {
        acknowledged = act(action, life, state);
      } catch (StorageException | IOException e) {
        assertThat(fault).as("%s: %s", what, e).isNotIn(Fault.SHORT, Fault.LOST_SYNC);
        assertThat(disk.calls()).as("%s: %s", what, e).isGreaterThanOrEqualTo(call);
      }
      reached = disk.calls() >= call;
      if (fault == Fault.FULL) {
        assertThat(corruptions).as(what).hasValue(0);
      }
      if (fault != Fault.POWER_CUT) {
        disk.mend();
        assertThat(Layers.read(state.get(0))).as(what).isEqualTo(life.layers.content(1));
        life.load(20);
      }
    }
    disk.reboot(aftermath);
    try (Life next = new Life(disk)) {
      assertIntact(what, next, acknowledged, fault == Fault.LOST_SYNC);
    }
    return reached;
  }

  /** A disk that lies about an fsync may lose the new snapshot, but never silently. */
  private static void assertIntact(String what, Life next, boolean acknowledged, boolean hasLied)
      throws Exception {
    assertThat(next.listed()).as(what).contains(10L, 20L);
    if (acknowledged && !hasLied) {
      assertThat(next.listed()).as(what).contains(30L);
    }
    for (long index : next.listed()) {
      try {
        next.load(index);
      } catch (StorageException e) {
        assertThat(hasLied && index == 30).as("%s: %s", what, e.getMessage()).isTrue();
        assertThat(e.kind()).as(what).isEqualTo(Kind.CORRUPT);
      }
    }
    if (!hasLied) {
      next.layers.receive(30, STATES.get(30L));
      next.load(30);
    }
  }
}
