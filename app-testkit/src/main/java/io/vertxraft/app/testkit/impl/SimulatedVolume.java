package io.vertxraft.app.testkit.impl;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.sim.SimRandom;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * The working files and the flush thread of one life of a simulated member. Flushes take virtual
 * time. While faults last, the disk can be full, return a corrupt byte, or lose its power in any
 * operation.
 */
public final class SimulatedVolume implements StateFiles, Worker {
  private static final long FLUSH_NANOS_MEAN = 10_000_000;
  private static final long SLOW_NANOS_MEAN = 400_000_000;
  private static final double SLOW_CHANCE = 0.05;
  private static final double FULL_CHANCE = 0.01;
  private static final double CRASH_CHANCE = 0.0005;
  private static final double CORRUPTION_CHANCE = 0.003;

  private final HeapFiles heap = new HeapFiles();
  private final Set<StateFile> existing = Collections.newSetFromMap(new IdentityHashMap<>());
  private final LayerOracles oracles;
  private final SimRandom random;
  private SimNode node;
  private RaftScheduler scheduler;
  private int flushes;
  private int saves;
  private boolean isEnded;

  /** Whether the product reads, rather than an oracle or the test's invariant. */
  private boolean isExposed;

  /** Whether a worker writes, rather than an invariant that asks for the indexes early. */
  private boolean isWorking;

  private boolean hasReturnedCorruption;

  SimulatedVolume(LayerOracles oracles, SimRandom random) {
    this.oracles = oracles;
    this.random = random;
  }

  void runsOn(SimNode started) {
    node = started;
    scheduler = started.machine().life().scheduler();
  }

  int fileCount() {
    return existing.size();
  }

  boolean isFlushing() {
    return flushes > 0;
  }

  /** Notes a snapshot, which keeps files until it ends. */
  Future<Void> saving(Future<Void> save) {
    saves++;
    return save.andThen(ended -> saves--);
  }

  boolean isSaving() {
    return saves > 0;
  }

  /** Checks the rows after a batch or a load, if the running model has any. */
  void check(ManagedState<?> rows, long index) {
    if (rows != null && !isEnded) {
      oracles.check(rows, this, index);
    }
  }

  /** Runs a step whose reads may meet corruption, and which must then not return. */
  <T> T exposed(Supplier<T> step) {
    isExposed = true;
    try {
      T result = step.get();
      oracles.require(!hasReturnedCorruption, "a step has a result despite a corrupt block");
      return result;
    } finally {
      isExposed = false;
      hasReturnedCorruption = false;
    }
  }

  private boolean strikes(double chance) {
    return !isEnded && oracles.hasFaults() && random.chance(chance);
  }

  private void end() {
    if (!isEnded) {
      isEnded = true;
      oracles.crash(node);
    }
  }

  private void write() throws IOException {
    if (!isWorking) {
      return;
    } else if (strikes(CRASH_CHANCE)) {
      end();
    } else if (strikes(FULL_CHANCE)) {
      throw new IOException("No space left on device");
    }
  }

  private final class File implements StateFile {
    private final StateFile content;

    File(StateFile content) {
      this.content = content;
      existing.add(this);
    }

    @Override
    public long bytes() {
      return content.bytes();
    }

    @Override
    public String sha256() {
      return content.sha256();
    }

    @Override
    public void read(long position, byte[] target) throws IOException {
      oracles.require(existing.contains(this), "a deleted file is read");
      content.read(position, target);
      if (isExposed && strikes(CORRUPTION_CHANCE)) {
        hasReturnedCorruption = true;
        target[(int) random.below(target.length)] ^= 1;
      }
    }

    @Override
    public void delete() {
      oracles.require(existing.remove(this), "a file is deleted twice");
      content.delete();
    }
  }

  @Override
  public Output create() throws IOException {
    write();
    Output out = heap.create();
    return new Output() {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        SimulatedVolume.this.write();
        out.write(bytes, from, length);
      }

      @Override
      public StateFile finish() throws IOException {
        SimulatedVolume.this.write();
        return new File(out.finish());
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotWriter writer, String name) {
    oracles.require(existing.contains(file), "a snapshot gets a deleted file");
    return heap.save(((File) file).content, writer, name);
  }

  @Override
  public Future<StateFile> load(SnapshotReader reader, String name) {
    return heap.load(reader, name).map(File::new);
  }

  @Override
  public Future<Void> whenWritable(IOException cause) {
    return after(SLOW_NANOS_MEAN, Future::succeededFuture);
  }

  /** The next life reads the snapshot's files, which are intact. */
  @Override
  public void unreadable(StateFile file, IOException cause) {
    end();
  }

  private <T> Future<T> after(long meanNanos, Supplier<Future<T>> step) {
    Promise<T> result = Promise.promise();
    flushes++;
    scheduler.schedule(
        1 + random.exponential(meanNanos),
        () -> {
          flushes--;
          step.get().onComplete(result);
        });
    return result.future();
  }

  @Override
  public <T> Future<T> run(Callable<T> task) {
    isWorking = true;
    try {
      Future<T> result = INLINE.run(task);
      // The rest of a life that has lost its power in the task must have no effect.
      return isEnded ? Promise.<T>promise().future() : result;
    } finally {
      isWorking = false;
    }
  }

  @Override
  public <T> Future<T> runFlush(Callable<T> task) {
    return after(
        random.chance(SLOW_CHANCE) ? SLOW_NANOS_MEAN : FLUSH_NANOS_MEAN,
        () -> {
          try {
            return exposed(() -> run(task));
          } catch (ReadFailure hasEndedThisLife) {
            return Promise.<T>promise().future();
          }
        });
  }
}
