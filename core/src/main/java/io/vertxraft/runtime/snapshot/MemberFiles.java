package io.vertxraft.runtime.snapshot;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The {@link StateFiles} that a state machine receives. It connects the storage's working files
 * with the save or load in progress, past any wrapper of the writer or reader.
 */
final class MemberFiles implements StateFiles {
  /** The member's side. */
  interface Owner {
    /** Returns the writer of the save in progress, or null; called on any thread. */
    DraftWriter writer();

    /** Returns the reader of the latest load; called on any thread. */
    StoredReader reader();

    /** Frees whatever disk space can be freed, because a write has failed for lack of it. */
    void lacksSpace(Throwable cause);

    /** Reports that no loaded file is left to verify. */
    void verified();
  }

  private static final System.Logger LOG = Logs.of(MemberFiles.class);
  private static final long RETRY_FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long RETRY_LONGEST_NANOS = TimeUnit.SECONDS.toNanos(16);

  /** The verification pauses for this multiple of the time that it has used the disk. */
  private static final int PAUSE_PER_VERIFICATION = 3;

  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final WorkingFiles working;
  private final Owner owner;

  // Confined to the node's context.
  private final List<Promise<Void>> waiting = new ArrayList<>();
  private final List<StateFile> ofUnfinishedLoad = new ArrayList<>();
  private RaftScheduler.Timer retry;
  private long retryNanos;
  private long retriedAt;
  private RaftScheduler.Timer verificationPause;
  private boolean isVerifying;
  private Throwable stopped;

  MemberFiles(MemberContext parts, WorkingFiles working, Owner owner) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.working = working;
    this.owner = owner;
    working.corruptionHandler(this::corrupt);
  }

  @Override
  public Output create() throws IOException {
    return working.create();
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotWriter writer, String name) {
    DraftWriter current = owner.writer();
    if (writer.givenUp().failed() || current == null) {
      return Future.failedFuture(SnapshotSave.ended());
    }
    return current.add(name, draft -> working.save(file, draft, name));
  }

  @Override
  public Future<StateFile> load(SnapshotReader reader, String name) {
    return owner
        .reader()
        .take(
            name,
            (snapshot, file) -> working.load(snapshot, file).onSuccess(ofUnfinishedLoad::add));
  }

  @Override
  public Future<Void> whenWritable(IOException cause) {
    Promise<Void> due = Promise.promise();
    scheduler.execute(() -> await(due, cause));
    return due.future();
  }

  private void await(Promise<Void> due, IOException cause) {
    waiting.add(due);
    if (stopped != null) {
      answer();
    } else if (retry == null) {
      boolean isRepeated = scheduler.nanoTime() - retriedAt < 4 * RETRY_LONGEST_NANOS;
      retryNanos =
          Math.max(
              RETRY_FIRST_NANOS, isRepeated ? Math.min(2 * retryNanos, RETRY_LONGEST_NANOS) : 0);
      retry = scheduler.schedule(retryNanos, this::answer);
      LOG.log(
          System.Logger.Level.WARNING,
          "group ''{0}'' on node ''{1}'' cannot write a file of its state, and retries in {2} s: {3}",
          parts.options().getGroupId(),
          parts.options().getNodeId(),
          TimeUnit.NANOSECONDS.toSeconds(retryNanos),
          cause.getMessage());
      if (SnapshotCatalog.isFull(cause.getCause())) {
        owner.lacksSpace(cause.getCause());
      }
    }
  }

  /** Returns whether a write has failed, and waits for its next attempt. */
  boolean isUnwritable() {
    return retry != null;
  }

  private void answer() {
    retry = null;
    retriedAt = scheduler.nanoTime();
    Throwable failure = stopped;
    for (Promise<Void> due : waiting) {
      try {
        parts.stateMachineContext().execute(() -> due.complete(null, failure));
      } catch (RejectedExecutionException e) {
        due.fail(e);
      }
    }
    waiting.clear();
  }

  @Override
  public void unreadable(StateFile file, IOException cause) {
    scheduler.execute(
        () -> {
          working.distrustSnapshots();
          corrupt(cause);
        });
  }

  private void corrupt(Throwable cause) {
    if (stopped == null) {
      parts.failed().accept(new ReadFailure(cause));
    }
  }

  /** Deletes the files of a load that has failed, which no state owns. Call between loads. */
  void discardUnfinishedLoad() {
    ofUnfinishedLoad.forEach(StateFile::delete);
    ofUnfinishedLoad.clear();
  }

  /** Leaves the files of a load to the state, and verifies them one at a time. */
  void loaded() {
    ofUnfinishedLoad.clear();
    if (!isVerifying) {
      isVerifying = true;
      verifyNext();
    }
  }

  private void verifyNext() {
    long began = scheduler.nanoTime();
    working
        .verifyNext()
        .onComplete(
            done -> {
              isVerifying = stopped == null && (done.failed() || done.result());
              if (isVerifying) {
                long pause = PAUSE_PER_VERIFICATION * (scheduler.nanoTime() - began);
                verificationPause =
                    scheduler.schedule(
                        Math.max(pause, done.failed() ? RETRY_FIRST_NANOS : 1), this::verifyNext);
              } else if (stopped == null) {
                owner.verified();
              }
            });
  }

  void stop(Throwable cause) {
    stopped = cause;
    if (verificationPause != null) {
      verificationPause.cancel();
    }
    if (retry != null) {
      retry.cancel();
    }
    answer();
  }
}
