package io.vertxraft.testkit.impl.run;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandValidator;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.runtime.apply.ApplicationVersions;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;

/** The release and the condition of the application on one node, across its restarts. */
final class Deployment {
  /** The client number of commands that the validator rejects. */
  static final int INVALID_CLIENT = -1;

  /** The client number of commands that need {@link #RAISED_VERSION}. */
  static final int VERSIONED_CLIENT = -2;

  static final int RAISED_VERSION = 1;

  private int version;
  private boolean validates;
  private boolean mayDiverge;
  private boolean skipsEntries;
  private long batchNanos;
  private boolean breaks;
  private boolean hasDiverged;

  /** The failure of a state machine that a fault has broken. */
  private static final class BrokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenException() {
      super("the state machine is broken by an injected fault");
    }
  }

  /** Returns whether a member has failed because its state machine is broken or too old. */
  static boolean explains(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BrokenException
          || cause.getClass().getEnclosingClass() == ApplicationVersions.class) {
        return true;
      }
    }
    return false;
  }

  /** Enables the features that the faults of a plan need, before the first start. */
  void prepareFor(SimulationPlan plan) {
    validates = plan.has(FaultKind.SEND_INVALID) || plan.has(FaultKind.SEND_VERSIONED);
    mayDiverge = plan.has(FaultKind.DIVERGE);
    skipsEntries = plan.has(FaultKind.SEND_UNREADABLE);
  }

  /**
   * Returns whether calls may reach the state machine late. The oracle for skipped entries assumes
   * that a batch fails at the instant at which it begins.
   */
  boolean mayLag() {
    return !skipsEntries;
  }

  /** Takes over what a node of the former group may have left in the surviving data. */
  void inherit(Deployment former) {
    version = Math.max(version, former.version);
    mayDiverge |= former.mayDiverge;
    skipsEntries |= former.skipsEntries;
  }

  /** Returns the application version of the next life. */
  int version() {
    return version;
  }

  void version(int newVersion) {
    version = newVersion;
  }

  /** Returns whether the state of any node may diverge. */
  boolean mayDiverge() {
    return mayDiverge;
  }

  /** Sets the time that each batch takes from now on. */
  void batchMs(long ms) {
    batchNanos = ms * 1_000_000;
  }

  /** See {@link FaultKind#BREAK_STATE_MACHINE}. */
  void breakOnce() {
    breaks = true;
  }

  /** See {@link FaultKind#DIVERGE}. */
  void diverge() {
    hasDiverged = true;
  }

  /** Ends a divergence, and cancels a pending failure. */
  void repair() {
    breaks = false;
    hasDiverged = false;
  }

  /** Returns the state machine of a new life. */
  StateMachine start(StateMachine application, RaftScheduler scheduler) {
    hasDiverged = false;
    return new Deployed(application, scheduler);
  }

  private static int validate(Buffer command) {
    int client = command.getInt(1);
    if (client == INVALID_CLIENT) {
      throw new IllegalArgumentException("the command is malformed");
    }
    return client == VERSIONED_CLIENT ? RAISED_VERSION : 0;
  }

  private final class Deployed extends DelegatingStateMachine implements LibraryWrapper {
    private final RaftScheduler scheduler;
    private final int ownVersion = version;

    Deployed(StateMachine application, RaftScheduler scheduler) {
      super(application);
      this.scheduler = scheduler;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      if (breaks) {
        return broken();
      }
      if (batchNanos == 0) {
        return super.apply(batch);
      }
      Promise<Void> pause = Promise.promise();
      scheduler.schedule(batchNanos, pause::complete);
      return pause.future().compose(over -> super.apply(batch));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      hasDiverged = false;
      return breaks ? broken() : super.loadSnapshot(reader);
    }

    private <T> Future<T> broken() {
      breaks = false;
      return Future.failedFuture(new BrokenException());
    }

    @Override
    public int applicationVersion() {
      return Math.max(ownVersion, super.applicationVersion());
    }

    /** Only raised nodes have a format, so a group mixes both during the upgrade. */
    @Override
    public int formatVersion() {
      return Math.max(ownVersion, super.formatVersion());
    }

    /** Raised nodes also compare their replays, none of which may differ. */
    @Override
    public long replyEncoding(int applicationVersion) {
      return ownVersion > 0 ? 1 : super.replyEncoding(applicationVersion);
    }

    @Override
    public CommandValidator commandValidator() {
      return validates ? Deployment::validate : super.commandValidator();
    }

    @Override
    public Future<Long> stateChecksum() {
      return hasDiverged ? Future.succeededFuture(1L) : super.stateChecksum();
    }
  }
}
