package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A machine that runs the successive lives of one node. Its clocks and disk survive crashes. */
public final class SimMachine {
  private static final long LONG_FREEZE_NANOS = 1_000_000_000L;

  private final SimWorld world;
  private final String nodeId;
  private final int owner;
  private final NodeClock clock;
  private final SimRandom random;
  private final SimDisk disk;
  private final SimDatabase database;
  private Consumer<String> endListener = how -> {};
  private Life life;

  /** The event loops of the current life. */
  private final List<SimScheduler> contexts = new ArrayList<>();

  private int lives;

  /** When the last life ended, by the machine's monotonic clock. */
  private long endedAt;

  SimMachine(SimWorld world, String nodeId, int owner) {
    SimLoop loop = world.loop();
    this.world = world;
    this.nodeId = nodeId;
    this.owner = owner;
    this.random = loop.random("node " + nodeId);
    // Monotonic clocks of different machines have nothing in common.
    this.clock = new NodeClock(loop, random.below(1L << 50));
    this.disk = new SimDisk(loop, nodeId, owner);
    this.database = new SimDatabase(loop.random("database " + nodeId));
    clock.onRateChange(this::rateChanged);
  }

  /**
   * One life of the node, from boot to crash or shutdown: what the node is constructed from.
   *
   * @param number 1 for the first life
   * @param scheduler time, timers, randomness and context
   * @param storage this life's handle on the disk
   * @param transport this life's place in the network
   */
  public record Life(
      int number, SimScheduler scheduler, RaftStorage storage, Transport transport) {}

  /** Reports a violation; see {@link SimLoop#fail}. */
  public void fail(String rule, String detail, Throwable cause) {
    world.loop().fail(rule, detail, cause);
  }

  /** Sets the listener for the end of each life, replacing any earlier one. */
  public void onEnd(Consumer<String> listener) {
    this.endListener = listener;
  }

  /** Returns the node's id. */
  public String nodeId() {
    return nodeId;
  }

  /** Returns the number of the node in the trace. */
  int owner() {
    return owner;
  }

  /** Returns the machine's clocks. */
  public NodeClock clock() {
    return clock;
  }

  /** Returns the machine's disk. */
  public SimDisk disk() {
    return disk;
  }

  /** Returns whether the node runs. */
  public boolean isUp() {
    return life != null;
  }

  /**
   * Returns the current life.
   *
   * @throws IllegalStateException if the node is down
   */
  public Life life() {
    if (life == null) {
      throw new IllegalStateException("node '" + nodeId + "' is down");
    }
    return life;
  }

  /**
   * Starts a new life.
   *
   * @throws IllegalStateException if the node is up, or if the caller is a task of a process that
   *     has just been killed: nothing such a task does has any effect
   */
  public Life boot() {
    if (life != null) {
      throw new IllegalStateException("node '" + nodeId + "' is already up");
    }
    if (world.loop().isCallerDead()) {
      throw new IllegalStateException(
          format(
              "node '%s' cannot be started from the task of a dead process: use SimLoop.after",
              nodeId));
    }
    lives++;
    SimScheduler scheduler = new SimScheduler(world.loop(), owner, clock, random);
    contexts.add(scheduler);
    boolean isFirst = lives == 1;
    RaftStorage storage = disk.storage(() -> isFirst ? 0 : clock.nanoTime() - endedAt);
    life = new Life(lives, scheduler, storage, world.network().transportOf(nodeId, scheduler));
    world.loop().record(TraceKind.BOOT, owner, lives, 0, "life " + lives);
    return life;
  }

  /**
   * Adds an event loop to the current life. It is paused and ends together with the life's
   * scheduler.
   *
   * @throws IllegalStateException if the node is down
   */
  public SimScheduler addContext() {
    SimScheduler added = new SimScheduler(world.loop(), life().scheduler().owner(), clock, random);
    contexts.add(added);
    return added;
  }

  /** Returns the database for a durable state machine. */
  public SimDatabase database() {
    return database;
  }

  /** Power cut: the process is gone at once, and the disk loses what it had not synced. */
  public void crash() {
    end("power cut");
    disk.crash();
    database.powerCut();
  }

  /**
   * Cuts the power inside the {@code n}-th storage call from now (open, write, read or close), in
   * this life or a later one. The rest of the node's turn has no effect, and the call's future
   * never completes.
   *
   * @param n 1 for the next call; replaces an earlier request
   * @param moment where inside the call
   */
  public void crashAtStorageCall(int n, StorageCallMoment moment) {
    if (n < 1) {
      throw new IllegalArgumentException("storage call " + n + " is not in the future: 1 is next");
    }
    disk.powerCutAtCall(n, moment, this::crash);
  }

  /**
   * Cuts the power inside the {@code n}-th snapshot step from now: writing or syncing a file, the
   * rename, syncing the directory, or verifying, reading or removing a snapshot.
   *
   * @param n 1 for the next step; replaces an earlier request
   * @param moment where inside the step
   */
  public void crashAtSnapshotStep(int n, StorageCallMoment moment) {
    if (n < 1) {
      throw new IllegalArgumentException("step " + n + " is not in the future: 1 is next");
    }
    disk.powerCutAtSnapshotStep(n, moment, this::crash);
  }

  /**
   * Kills the process during the {@code n}-th fsync from now. The next life reads the written data,
   * which may not be on the disk.
   *
   * @param n 1 for the fsync in progress, or the next; replaces an earlier request
   */
  public void killInSync(int n) {
    if (n < 1) {
      throw new IllegalArgumentException("sync " + n + " is not in the future: 1 is next");
    }
    disk.killInSync(n, this::kill);
  }

  /**
   * Cancels a pending {@link #crashAtStorageCall}, {@link #crashAtSnapshotStep} or {@link
   * #killInSync}.
   */
  public void cancelStorageCrash() {
    disk.cancelOrders();
  }

  /** Kills the process. The operating system keeps running, so no write is lost. */
  public void kill() {
    end("process ended");
    disk.processExit();
    world.network().seemsGone(nodeId);
  }

  private void end(String how) {
    if (life == null) {
      throw new IllegalStateException("node '" + nodeId + "' is already down");
    }
    contexts.forEach(SimScheduler::kill);
    contexts.clear();
    life = null;
    clock.goOn();
    endedAt = clock.nanoTime();
    world.loop().record(TraceKind.HALT, owner, lives, 0, how);
    endListener.accept(how);
  }

  private void rateChanged() {
    world
        .loop()
        .record(TraceKind.FAULT, owner, Double.doubleToLongBits(clock.rate()), 0, "clock rate");
    if (life != null) {
      contexts.forEach(SimScheduler::retime);
      world.loop().reached(WorldMark.CLOCK_RATE_CHANGED);
    }
  }

  /** Returns whether the process is paused. */
  public boolean isFrozen() {
    return life != null && life.scheduler().isFrozen();
  }

  /**
   * Pauses the process, as a long GC pause or SIGSTOP does. The disk and network keep running;
   * their completions and the process's timers are deferred until the pause ends.
   */
  public void freeze(long nanos) {
    freezeContexts(nanos);
    world.loop().record(TraceKind.FAULT, owner, nanos, 0, "frozen for " + nanos + " ns");
    if (nanos >= LONG_FREEZE_NANOS) {
      world.loop().reached(WorldMark.FROZEN_FOR_A_SECOND);
    }
  }

  /**
   * Suspends the machine, including its disk. Its monotonic clock pauses, so the node cannot
   * measure the gap. Incoming messages are deferred until it resumes.
   */
  public void sleep(long nanos) {
    freezeContexts(nanos);
    disk.stall(nanos);
    clock.stop(nanos);
    contexts.forEach(SimScheduler::retime);
    world.loop().record(TraceKind.FAULT, owner, nanos, 1, "asleep for " + nanos + " ns");
    world.loop().reached(WorldMark.CLOCK_STOOD_STILL);
  }

  private void freezeContexts(long nanos) {
    life().scheduler().freeze(nanos);
    contexts.forEach(context -> context.freeze(nanos));
  }
}
