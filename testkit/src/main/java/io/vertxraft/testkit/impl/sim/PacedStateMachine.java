package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.sim.SimRandom;

/**
 * Slows down a state machine's snapshots. Files are written and read in chunks with pauses,
 * commands are applied during a save, and some saves never complete.
 */
public final class PacedStateMachine extends DelegatingStateMachine implements LibraryWrapper {
  private final RaftScheduler scheduler;
  private final SimRandom random;
  private final long pauseNanosMean;
  private final double hangs;

  /**
   * Wraps a state machine.
   *
   * @param scheduler provides timers
   * @param random the source of delays
   * @param pauseNanosMean mean pause before each chunk
   * @param hangs probability that a save never completes
   */
  public PacedStateMachine(
      StateMachine delegate,
      RaftScheduler scheduler,
      SimRandom random,
      long pauseNanosMean,
      double hangs) {
    super(delegate);
    this.scheduler = scheduler;
    this.random = random;
    this.pauseNanosMean = pauseNanosMean;
    this.hangs = hangs;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Future<Void> saved =
        super.saveSnapshot(new PacedWriter(writer))
            .onFailure(cause -> requireAccident(cause, writer.givenUp().failed()));
    return random.chance(hangs) ? Promise.<Void>promise().future() : saved;
  }

  /**
   * A save may fail because of the disk or be aborted, but valid content must never be rejected.
   */
  private void requireAccident(Throwable cause, boolean givenUp) {
    if (!givenUp
        && cause instanceof IllegalStateException
        && scheduler instanceof SimScheduler simulated) {
      simulated.loop().fail("SELF", "a state machine could not save its state: " + cause, cause);
    }
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    Promise<Void> begun = Promise.promise();
    scheduler.schedule(random.exponential(pauseNanosMean), begun::complete);
    PacedReader paced = new PacedReader(reader, scheduler, random, pauseNanosMean);
    return begun.future().compose(now -> super.loadSnapshot(paced));
  }

  /** Gives out slow streams. */
  private final class PacedWriter implements SnapshotWriter {
    private final SnapshotWriter whole;

    PacedWriter(SnapshotWriter whole) {
      this.whole = whole;
    }

    @Override
    public long lastIndex() {
      return whole.lastIndex();
    }

    @Override
    public long lastTerm() {
      return whole.lastTerm();
    }

    @Override
    public int applicationVersion() {
      return whole.applicationVersion();
    }

    @Override
    public WriteStream<Buffer> file(String name) {
      return new PacedStream(whole.file(name), scheduler, random, pauseNanosMean);
    }

    @Override
    public Future<Void> write(String name, Buffer content) {
      return new PacedCopy(content, whole.file(name), scheduler, random, pauseNanosMean).start();
    }

    @Override
    public Future<Void> givenUp() {
      return whole.givenUp();
    }
  }
}
