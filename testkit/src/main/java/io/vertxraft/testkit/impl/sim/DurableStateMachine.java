package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * A state machine with its own database, which it writes asynchronously: often before the member's
 * log is durable, and sometimes long after.
 */
public final class DurableStateMachine extends DelegatingStateMachine {
  private final RecordingStateMachine recording;
  private final SimStateMachine application;
  private final SimDatabase database;
  private final SimScheduler scheduler;
  private final SimRandom random;
  private final long paceNanos;

  /** The base state. With the commands applied since, it is cheaper than a copy per write. */
  private SimState base;

  private List<Command> commands = new ArrayList<>();
  private long index;
  private long term;
  private boolean scheduled;

  /**
   * Makes a state machine durable.
   *
   * @param recording the state machine to wrap
   * @param application the application's state machine inside {@code recording}
   * @param database holds the state across restarts
   * @param scheduler provides timers
   * @param random the source of delays
   * @param paceNanos mean time from a change to its write, and from the write to its fsync
   */
  public DurableStateMachine(
      RecordingStateMachine recording,
      SimStateMachine application,
      SimDatabase database,
      SimScheduler scheduler,
      SimRandom random,
      long paceNanos) {
    super(recording);
    this.recording = recording;
    this.application = application;
    this.database = database;
    this.scheduler = scheduler;
    this.random = random;
    this.paceNanos = paceNanos;
  }

  @Override
  public Future<Long> durableAppliedIndex() {
    SimDatabase.Saved saved = database.read();
    if (saved != null) {
      index = saved.index();
      term = saved.term();
      base = saved.base();
      commands = new ArrayList<>(saved.commands().subList(0, saved.count()));
      if (base != null) {
        application.restore(base);
      }
      application.apply(commands);
      recording.resume(index, term, saved.recordedHash());
      scheduler.loop().reached(WorldMark.STATE_KEPT_BY_ITSELF);
    }
    return Future.succeededFuture(index);
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    Command last = batch.get(batch.size() - 1);
    return super.apply(batch)
        .onSuccess(
            replies -> {
              commands.addAll(batch);
              changed(last.index(), last.term());
            });
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return super.loadSnapshot(reader)
        .map(
            loaded -> {
              base = application.state();
              commands = new ArrayList<>();
              changed(reader.lastIndex(), reader.lastTerm());
              return null;
            });
  }

  private void changed(long newIndex, long newTerm) {
    index = newIndex;
    term = newTerm;
    if (!scheduled) {
      scheduled = true;
      scheduler.schedule(random.exponential(paceNanos), this::write);
    }
  }

  private void write() {
    scheduled = false;
    database.write(
        new SimDatabase.Saved(index, term, recording.stateHash(), base, commands, commands.size()));
    scheduler.schedule(random.exponential(paceNanos), database::sync);
  }
}
