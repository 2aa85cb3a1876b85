package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Applies operations, session ends and the passing of time to a {@link Store}. An operation is
 * refused, by a {@link CoordinationException}, only before it has changed anything.
 */
final class Operations {
  private final Revisions revisions;
  private final Store store;
  private final NodeTable nodes;
  private final LockTable locks;
  private final DataTable data;
  private final JobTable jobs;

  /** Creates the operations; {@code events} receives each event with its cluster. */
  Operations(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.revisions = new Revisions(store);
    this.nodes = new NodeTable(store, events);
    this.locks = new LockTable(store, events);
    this.data = new DataTable(store, events);
    this.jobs = new JobTable(store, events);
  }

  /** Expires everything that is due, each at its own time, so that wake-ups make no difference. */
  void advance(long timeMs, long term, int formatVersion) {
    revisions.enter(term, formatVersion);
    for (Store.Due due = store.nextDue();
        due != null && due.timeMs() <= timeMs;
        due = store.nextDue()) {
      store.timeMs = Math.max(store.timeMs, due.timeMs());
      if (due.key().table() == Key.Table.LOCK) {
        locks.passOn(due.key());
      } else if (due.key().table() == Key.Table.GARBAGE) {
        new Generations(store).sweep(due.key());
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
        jobs.interrupt(key);
      } else if (key.table().isData()) {
        data.removeEntry(key);
      } else {
        store.remove(key);
      }
    }
    nodes.leave(session);
  }

  Reply apply(long sessionId, Op op) {
    try {
      op.check();
      if (op.formatVersion() > store.formatVersion()) {
        throw Protocol.notFinalized();
      }
      if (op instanceof Op.Administrative administrative) {
        return administer(administrative);
      } else if (op instanceof Op.Hello hello) {
        Reply joined = hello(sessionId, hello);
        Bytes sender =
            Capability.NAMED_HELLO.isIn(store.formatVersion()) ? Bytes.of(hello.nodeId()) : null;
        return new Reply(joined.status(), joined.value(), store.formatVersion(), sender);
      }
      Store.Session session = store.session(sessionId);
      if (session == null) {
        throw superseded(sessionId);
      }
      return op instanceof Op.Data write ? write(session, write, 0) : own(session, op);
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
      return withFormat(locks.unlock(session, unlock.request()));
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
    } else if (op instanceof Op.StartRun start) {
      return jobs.start(session, start);
    } else if (op instanceof Op.FinishRun finish) {
      return jobs.finish(session, finish);
    }
    return jobs.done(session, (Op.Done) op);
  }

  private Reply withFormat(Reply reply) {
    return new Reply(reply.status(), reply.value(), store.formatVersion(), null);
  }

  private Reply write(Store.Session session, Op.Data op, long owner) {
    String cluster = session.cluster();
    if (op instanceof Op.Bound bound) {
      if (bound.lock() != null) {
        locks.requireHeld(cluster, bound);
      }
      return write(session, bound.change(), bound.ephemeral() ? session.id : 0);
    } else if (op instanceof Op.Put put) {
      return data.put(cluster, put, owner);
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
    if (op instanceof Op.Raise raise) {
      return revisions.raise(raise);
    } else if (op instanceof Op.SetQuota quota) {
      return data.setQuota(quota);
    } else if (op instanceof Op.ForgetCluster forget) {
      return forget(forget.cluster());
    } else if (op instanceof Op.Release release) {
      return locks.release(release);
    } else if (op instanceof Op.ForgetJob forget) {
      return jobs.forget(forget);
    } else if (op instanceof Op.RequestRun request) {
      return jobs.request(request);
    } else if (op instanceof Op.EndRun end) {
      return jobs.end(end);
    } else if (op instanceof Op.SetLimits set) {
      Limits wanted = set.limits();
      store.limits =
          new Limits(
              wanted.stateBytesMax() == 0 ? store.limits.stateBytesMax() : wanted.stateBytesMax(),
              wanted.waitersMax() == 0 ? store.limits.waitersMax() : wanted.waitersMax());
      return withFormat(Reply.of(Status.OK, store.nextRevision()));
    }
    return revisions.bump(((Op.BumpRevision) op).amount());
  }

  private Reply forget(String cluster) {
    if (store.first(cluster, Key.Table.NODE) != null) {
      return Reply.of(Status.BUSY, 0);
    }
    long left = Generations.SLICE_ENTRIES;
    for (Key.Table table :
        List.of(Key.Table.MAP, Key.Table.COUNTER, Key.Table.JOB, Key.Table.QUOTA)) {
      for (Key key; left > 0 && (key = store.first(cluster, table)) != null; left--) {
        if (table == Key.Table.MAP) {
          left -= data.clear(cluster, key.name()).value();
        } else {
          store.remove(key);
        }
      }
    }
    return Reply.of(left > 0 ? Status.OK : Status.QUEUED, store.nextRevision());
  }
}
