package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.model.Fork.Outcome;
import io.vertxraft.app.impl.service.QueueMark;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses a leader's next record: the outcome of one of its attempts, or else the next step of the
 * first due tasks. Confined to the state machine's context.
 *
 * <p>Invariant: a worker is called only after the record of its attempt is applied. So an attempt
 * that is recorded, and is not one of this process, has lost its leader.
 */
final class TaskDispatch {
  private final Fork<?> fork;
  private final TaskRecords<?> records;
  private final TaskFeed feed;

  TaskDispatch(Fork<?> fork, TaskRecords<?> records, TaskFeed feed) {
    this.fork = fork;
    this.records = records;
    this.feed = feed;
    feed.attempts().ifPresent(Attempts::forkDiscarded);
  }

  /** Returns the effects of the next record, or null if none is due. */
  Buffer next(Moment at) {
    return feed.attempts().map(attempts -> next(attempts, at)).orElse(null);
  }

  private Buffer next(Attempts attempts, Moment at) {
    Optional<Attempts.Report> report = attempts.nextReport();
    if (report.isPresent()) {
      Buffer effects = records.report(report.get().end(), at);
      fork.whenApplied(report.get().recorded());
      return effects;
    }
    TaskView view = fork.tasks().at(at);
    for (String tag : attempts.tags()) {
      Buffer effects = attempts.isHeldBack(tag) ? null : advance(attempts, view, tag, at);
      if (effects != null) {
        return effects;
      }
    }
    feed.recordsAreDueAt(view.nextDueMs());
    return null;
  }

  private Buffer advance(Attempts attempts, TaskView view, String tag, Moment at) {
    Claims claims = new Claims(at);
    for (Map.Entry<byte[], byte[]> queued : view.due(tag)) {
      TaskState state = new QueueMark(queued.getValue()).state();
      if (state == TaskState.WAITING) {
        byte[] place = queued.getKey();
        if (!claims.add(place, attempts.claim(tag, place, view.readerOf(queued)))) {
          return claims.finish();
        }
      } else if (state == TaskState.APPLYING || !attempts.isOwn(queued.getKey())) {
        if (!claims.starts.isEmpty()) {
          return claims.finish();
        }
        StoredTask task = view.readerOf(queued).get();
        Outcome outcome =
            state == TaskState.APPLYING
                ? records.resume(task, attempts.concurrency(tag), at)
                : records.fail(task, attempts.lost(task), at);
        if (!outcome.isUndone()) {
          return fork.pending(outcome);
        } else if (state == TaskState.APPLYING) {
          attempts.holdBack(tag);
          break;
        }
      }
    }
    attempts.needsNoSlot(tag);
    return claims.finish();
  }

  /** The attempts that one entry records. */
  private final class Claims {
    final List<Runnable> starts = new ArrayList<>();
    private final Moment at;
    private final EffectsWriter out = EffectsWriter.unlimited(AttemptEnd.TAG);

    Claims(Moment at) {
      this.at = at;
    }

    /** Returns whether a further attempt may follow. */
    boolean add(byte[] place, Optional<Runnable> start) {
      if (start.isEmpty()) {
        return false;
      }
      starts.add(start.get());
      fork.tasks().begin(place, at, out);
      return out.length() < Declarations.ENTRY_BYTES;
    }

    /** Returns the effects, or null if there are none. */
    Buffer finish() {
      if (starts.isEmpty()) {
        return null;
      }
      // Like a timer, it changes the state without a write.
      Revisions revisions = fork.replica().revisions();
      revisions.nextCall(true);
      Buffer effects = fork.pending(out.finish(revisions, Fork.NO_REPLY));
      fork.whenApplied(() -> starts.forEach(Runnable::run));
      return effects;
    }
  }
}
