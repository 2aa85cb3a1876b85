package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Applies operations, session ends and the passing of time to a {@link Store}. An operation is
 * refused, by a {@link CoordinationException}, only before it has changed anything.
 */
final class Operations {
  /** Leaves so many revisions that no workload can overflow them. */
  private static final long BUMPED_REVISION_MAX = Long.MAX_VALUE / 2;

  private final Store store;
  private final NodeTable nodes;
  private final LockTable locks;
  private final DataTable data;
  private final JobTable jobs;

  /** Creates the operations; {@code events} receives each event with its cluster. */
  Operations(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.nodes = new NodeTable(store, events);
    this.locks = new LockTable(store, events);
    this.data = new DataTable(store, events);
    this.jobs = new JobTable(store, events);
  }

  /** Expires everything that is due, each at its own time, so that wake-ups make no difference. */
  void advance(long timeMs) {
    for (Store.Due due = store.nextDue();
        due != null && due.timeMs() <= timeMs;
        due = store.nextDue()) {
      store.timeMs = Math.max(store.timeMs, due.timeMs());
      if (due.key().table() == Key.Table.LOCK) {
        locks.passOn(due.key());
      } else {
        data.removeEntry(due.key());
      }
    }
    store.timeMs = Math.max(store.timeMs, timeMs);
  }

  void endSession(long sessionId) {
    Store.Session session = store.session(sessionId);
    if (session == null) {
      return;
    }
    locks.endSession(session);
    for (Key key : List.copyOf(session.others)) {
      if (key.table() == Key.Table.JOB) {
        jobs.endRun(key, false);
      } else {
        store.remove(key);
      }
    }
    nodes.leave(session);
  }

  Reply apply(long sessionId, Op op) {
    try {
      op.check();
      if (op instanceof Op.Administrative administrative) {
        return administer(administrative);
      } else if (op instanceof Op.Hello hello) {
        return hello(sessionId, hello);
      }
      Store.Session session = store.session(sessionId);
      if (session == null) {
        throw superseded(sessionId);
      }
      return op instanceof Op.Data write ? write(session.cluster(), write) : own(session, op);
    } catch (CoordinationException refusal) {
      return Reply.refused(refusal);
    }
  }

  private Reply hello(long sessionId, Op.Hello op) {
    if (sessionId == 0 || store.session(sessionId) != null) {
      throw new CoordinationException(
          Reason.INVALID, "a hello must be the first command of a session");
    }
    Key key = Key.of(op.cluster(), Key.Table.NODE, op.nodeId());
    Item.Node other = store.get(key, Item.Node.class);
    if (other != null && other.sessionId() > sessionId) {
      // A delayed hello must not end the session that has replaced its own.
      throw superseded(sessionId);
    }
    if (other != null) {
      endSession(other.sessionId());
    }
    return nodes.join(sessionId, key, op);
  }

  private static CoordinationException superseded(long sessionId) {
    return new CoordinationException(
        Reason.SESSION_LOST,
        format("session %d has sent no hello, or its node has a newer session", sessionId));
  }

  private Reply own(Store.Session session, Op op) {
    if (op instanceof Op.Lock lock) {
      return locks.lock(session, lock);
    } else if (op instanceof Op.Unlock unlock) {
      return locks.unlock(session, unlock.request());
    } else if (op instanceof Op.Cancel cancel) {
      return locks.cancel(session, cancel.request());
    } else if (op instanceof Op.Register register) {
      return nodes.register(session, register.registrations());
    } else if (op instanceof Op.Unregister unregister) {
      return nodes.unregister(session, unregister.registrations());
    } else if (op instanceof Op.NodeInfo info) {
      return nodes.setInfo(session, info.info());
    } else if (op instanceof Op.Claim claim) {
      return jobs.claim(session, claim);
    }
    return jobs.done(session, (Op.Done) op);
  }

  private Reply write(String cluster, Op.Data op) {
    if (op instanceof Op.Put put) {
      return data.put(cluster, put);
    } else if (op instanceof Op.Remove remove) {
      return data.remove(cluster, remove);
    } else if (op instanceof Op.Add add) {
      return data.add(cluster, add);
    } else if (op instanceof Op.CompareAndSet set) {
      return data.compareAndSet(cluster, set);
    }
    return data.clear(cluster, ((Op.Clear) op).map());
  }

  private Reply administer(Op.Administrative op) {
    if (op instanceof Op.Release release) {
      return locks.release(release);
    } else if (op instanceof Op.ForgetJob forget) {
      return jobs.forget(forget);
    } else if (op instanceof Op.SetLimits set) {
      Limits wanted = set.limits();
      store.limits =
          new Limits(
              wanted.stateBytesMax() == 0 ? store.limits.stateBytesMax() : wanted.stateBytesMax(),
              wanted.waitersMax() == 0 ? store.limits.waitersMax() : wanted.waitersMax());
      return Reply.of(Status.OK, store.nextRevision());
    }
    long amount = ((Op.BumpRevision) op).amount();
    long amountMax = BUMPED_REVISION_MAX - store.revision;
    if (amount < 1 || amount > amountMax) {
      throw new CoordinationException(
          Reason.INVALID,
          format("cannot raise the revision by %d; expected 1 to %d", amount, amountMax));
    }
    store.revision += amount;
    return Reply.of(Status.OK, store.revision);
  }
}
