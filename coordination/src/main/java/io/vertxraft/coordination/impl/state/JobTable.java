package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.function.BiConsumer;

/** Jobs: one run at a time, in the order of their due times, each completed at most once. */
final class JobTable {
  private final Store store;
  private final BiConsumer<String, Event> events;

  JobTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.events = events;
  }

  private Item.Job findOrAdd(Key key, Op.Claim op) {
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null) {
      store.requireCapacity(Store.cost(key));
      job =
          new Item.Job(
              0, op.catchUp() ? op.dueMs() : 0, 0, 0, store.timeMs, false, JobDetails.NONE);
      store.nextRevision();
      store.put(key, job);
    }
    return job;
  }

  Reply claim(Store.Session session, Op.Claim op) {
    Key key = Key.of(session.cluster(), Key.Table.JOB, op.job());
    Item.Job job = findOrAdd(key, op);
    if (!job.owes(op.dueMs())) {
      return Reply.of(Status.UNMET, 0);
    }
    if (job.sessionId() != 0) {
      return Reply.of(Status.BUSY, 0);
    }
    long token = store.nextRevision();
    store.put(
        key,
        new Item.Job(
            session.id,
            job.doneMs(),
            op.dueMs(),
            token,
            store.timeMs,
            op.atMostOnce(),
            job.details()));
    return Reply.of(Status.GRANTED, token);
  }

  Reply start(Store.Session session, Op.StartRun op) {
    Op.Claim claim = op.claim();
    Key key = Key.of(session.cluster(), Key.Table.JOB, claim.job());
    if (claim.dueMs() == 0 && !claim.catchUp() && store.get(key, Item.Job.class) == null) {
      // A forgotten job starts again with a due time; a record without one would owe past runs.
      return Reply.of(Status.UNMET, 0);
    }
    Item.Job found = findOrAdd(key, claim);
    Item.Job job = reschedule(key, found, op);
    JobDetails details = job.details();
    boolean requested = details.requestedMs() != 0;
    boolean isDue =
        job.owes(claim.dueMs()) && (claim.dueMs() > details.startMs() || !claim.catchUp());
    long claimedMs = isDue && !requested ? claim.dueMs() : job.claimedMs();
    if (!requested && !job.owes(claimedMs)) {
      String former = found.details().schedule();
      boolean skips =
          job.owes(claim.dueMs())
              && claim.dueMs() > found.details().startMs()
              && !former.equals(op.schedule());
      return new Reply(Status.UNMET, 0, 0, skips ? Bytes.of(former) : null);
    }
    if (job.sessionId() != 0) {
      return Reply.of(Status.BUSY, 0);
    }
    long token = store.nextRevision();
    long timeMs = requested ? details.requestedMs() : claimedMs;
    String node = store.get(session.node, Item.Node.class).name();
    Views.Run run = new Views.Run(timeMs, requested, token, node, JobOutcome.RUNNING, 0, null);
    details = details.withRequest(0).withRun(run);
    store.put(
        key,
        new Item.Job(
            session.id, job.doneMs(), claimedMs, token, store.timeMs, claim.atMostOnce(), details));
    Out out = new Out();
    run.write(out);
    return new Reply(Status.GRANTED, token, 0, out.toBytes());
  }

  /**
   * Stores the schedule of the node that has started last. Nodes with the former one are not
   * refused, because a deployment may be rolled back.
   */
  private Item.Job reschedule(Key key, Item.Job job, Op.StartRun op) {
    String stored = job.details().schedule();
    if (stored.equals(op.schedule()) || (!stored.isEmpty() && !op.first())) {
      return job;
    }
    long startMs = !stored.isEmpty() && op.claim().catchUp() ? op.claim().dueMs() : 0;
    Item.Job changed = job.with(job.details().withSchedule(op.schedule(), startMs));
    store.nextRevision();
    store.put(key, changed);
    return changed;
  }

  Reply done(Store.Session session, Op.Done op) {
    return finish(
        session, new Op.FinishRun(op.job(), op.token(), JobOutcome.SUCCEEDED, true, null));
  }

  Reply finish(Store.Session session, Op.FinishRun op) {
    Key key = Key.of(session.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null || job.sessionId() != session.id || job.token() != op.token()) {
      return Reply.of(Status.UNMET, 0);
    }
    free(key, op.outcome(), op.started(), op.failure());
    return Reply.of(Status.OK, store.revision);
  }

  /** Ends the run of a session that has ended. */
  void interrupt(Key key) {
    free(key, JobOutcome.INTERRUPTED, true, null);
  }

  /** Ends a run. An interrupted one can be claimed again, unless it is at most once. */
  private void free(Key key, JobOutcome reported, boolean started, String failure) {
    Item.Job job = store.get(key, Item.Job.class);
    Views.Run run = job.run();
    boolean stopping = run != null && run.outcome() == JobOutcome.STOPPING;
    JobOutcome outcome =
        stopping && reported == JobOutcome.INTERRUPTED ? JobOutcome.ENDED : reported;
    boolean repeats = outcome == JobOutcome.INTERRUPTED && !(job.atMostOnce() && started);
    boolean requested = run != null && run.requested();
    JobDetails details = job.details();
    if (run != null) {
      details = details.withRun(run.with(outcome, store.timeMs - job.sinceMs(), failure));
    }
    if (requested && repeats && details.requestedMs() == 0) {
      details = details.withRequest(run.timeMs());
    }
    long doneMs = repeats || requested ? job.doneMs() : job.claimedMs();
    publish(
        key, new Item.Job(0, doneMs, job.claimedMs(), job.token(), store.timeMs, false, details));
  }

  private void publish(Key key, Item.Job job) {
    store.put(key, job);
    events.accept(key.cluster(), new Event.JobIdle(store.nextRevision(), key.name()));
  }

  Reply request(Op.RequestRun op) {
    Key key = Key.of(op.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null) {
      return Reply.of(Status.UNMET, 0);
    }
    publish(key, job.with(job.details().withRequest(Math.max(1, op.wallMs()))));
    return Reply.of(Status.OK, store.revision);
  }

  Reply end(Op.EndRun op) {
    Key key = Key.of(op.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null || job.sessionId() == 0 || (op.token() != 0 && op.token() != job.token())) {
      return Reply.of(Status.UNMET, 0);
    }
    if (job.run() == null) {
      throw new CoordinationException(
          Reason.INVALID,
          format(
              "the run of job '%s' was claimed in format version 0, and cannot be ended: restart its node",
              op.job()));
    }
    publish(key, job.with(job.details().withRun(job.run().with(JobOutcome.STOPPING, 0, null))));
    return Reply.of(Status.REVOKING, job.token());
  }

  Reply forget(Op.ForgetJob op) {
    Key key = Key.of(op.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null || job.sessionId() != 0) {
      return Reply.of(job == null ? Status.UNMET : Status.BUSY, 0);
    }
    store.remove(key);
    return Reply.of(Status.OK, store.nextRevision());
  }
}
