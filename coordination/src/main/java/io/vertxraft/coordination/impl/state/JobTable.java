package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import java.util.function.BiConsumer;

/** Jobs: one run at a time, in the order of their due times, each completed at most once. */
final class JobTable {
  private final Store store;
  private final BiConsumer<String, Event> events;

  JobTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.events = events;
  }

  Reply claim(Store.Session session, Op.Claim op) {
    Key key = Key.of(session.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null) {
      store.requireCapacity(Store.cost(key));
      job = new Item.Job(0, op.catchUp() ? op.dueMs() : 0, 0, 0, store.timeMs, false);
      store.nextRevision();
      store.put(key, job);
    }
    if (op.dueMs() <= job.doneMs() || op.dueMs() < job.claimedMs()) {
      return Reply.of(Status.UNMET, 0);
    }
    if (job.sessionId() != 0) {
      return Reply.of(Status.BUSY, 0);
    }
    long token = store.nextRevision();
    store.put(
        key,
        new Item.Job(session.id, job.doneMs(), op.dueMs(), token, store.timeMs, op.atMostOnce()));
    return Reply.of(Status.GRANTED, token);
  }

  Reply done(Store.Session session, Op.Done op) {
    Key key = Key.of(session.cluster(), Key.Table.JOB, op.job());
    Item.Job job = store.get(key, Item.Job.class);
    if (job == null || job.sessionId() != session.id || job.token() != op.token()) {
      return Reply.of(Status.UNMET, 0);
    }
    endRun(key, true);
    return Reply.of(Status.OK, store.revision);
  }

  /** Ends a run. An interrupted one can be claimed again, unless it is at most once. */
  void endRun(Key key, boolean completed) {
    Item.Job job = store.get(key, Item.Job.class);
    long doneMs = completed || job.atMostOnce() ? job.claimedMs() : job.doneMs();
    store.put(key, new Item.Job(0, doneMs, job.claimedMs(), job.token(), store.timeMs, false));
    events.accept(key.cluster(), new Event.JobIdle(store.nextRevision(), key.name()));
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
