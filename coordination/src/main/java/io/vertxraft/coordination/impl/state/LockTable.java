package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Locks and their first-come, first-served queues.
 *
 * <p>A lock leaves its holder in exactly two ways: the holding request unlocks, or its session
 * ends. Clients rely on that to trust a grant, so even an operator only asks the holder to unlock.
 */
final class LockTable {
  private final Store store;
  private final BiConsumer<String, Event> events;

  LockTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.events = events;
  }

  Reply lock(Store.Session session, Op.Lock op) {
    if (session.requests.containsKey(op.request())) {
      throw new CoordinationException(
          Reason.INVALID, format("request %d is in use in this session", op.request()));
    }
    Key key = Key.ofLock(session.cluster(), op.kind(), op.name());
    Item.Lock lock = store.get(key, Item.Lock.class);
    if (lock != null && !op.waits()) {
      return Reply.of(Status.BUSY, 0);
    }
    if (lock != null && lock.waiting() >= store.limits.waitersMax()) {
      throw new CoordinationException(
          Reason.TOO_MANY_WAITERS,
          format("%d others wait for %s '%s'", lock.waiting(), op.kind().word(), op.name()));
    }
    store.requireCapacity(Store.cost(key));
    Item.Waiter request = new Item.Waiter(session.id, op.request(), op.lockDelayMs());
    if (lock == null) {
      long token = grant(key, request, 0).revision();
      announce(key);
      return Reply.of(Status.GRANTED, token);
    }
    store.put(key.waiter(store.nextRevision()), request);
    store.put(key, lock.with(lock.waiting() + 1, lock.revoking()));
    return Reply.of(Status.QUEUED, 0);
  }

  private Item.Lock grant(Key key, Item.Waiter to, long waiting) {
    Item.Lock lock =
        new Item.Lock(
            to.sessionId(),
            to.request(),
            store.nextRevision(),
            store.timeMs,
            to.lockDelayMs(),
            waiting,
            false);
    store.put(key, lock);
    return lock;
  }

  Reply cancel(Store.Session session, long request) {
    Key key = session.requests.get(request);
    if (key != null && key.table() == Key.Table.LOCK) {
      return Reply.of(Status.GRANTED, store.get(key, Item.Lock.class).revision());
    }
    if (key != null) {
      leaveQueue(key);
    }
    return Reply.of(Status.OK, 0);
  }

  Reply unlock(Store.Session session, long request) {
    Key key = session.requests.get(request);
    if (key == null) {
      return Reply.of(Status.UNMET, 0);
    }
    if (key.table() == Key.Table.LOCK) {
      passOn(key);
    } else {
      leaveQueue(key);
    }
    return Reply.of(Status.OK, 0);
  }

  private void leaveQueue(Key waiter) {
    store.nextRevision();
    store.remove(waiter);
    Key key = Key.ofLock(waiter.cluster(), waiter.lockKind(), waiter.name());
    Item.Lock lock = store.get(key, Item.Lock.class);
    store.put(key, lock.with(lock.waiting() - 1, lock.revoking()));
  }

  /** Grants a lock to its first waiter, or frees it. */
  void passOn(Key key) {
    long waiting = store.get(key, Item.Lock.class).waiting();
    if (waiting == 0) {
      store.nextRevision();
      store.remove(key);
      announce(key);
      return;
    }
    Key first = store.ceiling(key.waiter(0));
    Item.Waiter next = store.get(first, Item.Waiter.class);
    store.remove(first);
    Item.Lock lock = grant(key, next, waiting - 1);
    events.accept(key.cluster(), new Event.Granted(store.revision, next.sessionId(), lock.grant()));
    announce(key);
  }

  Reply release(Op.Release op) {
    Key key = Key.ofLock(op.cluster(), op.kind(), op.name());
    Item.Lock lock = store.get(key, Item.Lock.class);
    if (lock == null || (op.token() != 0 && op.token() != lock.revision())) {
      return Reply.of(Status.UNMET, 0);
    }
    if (lock.sessionId() == 0) {
      passOn(key);
      return Reply.of(Status.OK, lock.revision());
    }
    Item.Lock revoked = lock.with(lock.waiting(), true);
    store.put(key, revoked);
    events.accept(
        key.cluster(), new Event.Granted(store.nextRevision(), lock.sessionId(), revoked.grant()));
    return Reply.of(Status.REVOKING, lock.revision());
  }

  void endSession(Store.Session session) {
    // Its places go first, so that none of its locks passes to the session itself.
    for (Key key : List.copyOf(session.requests.values())) {
      if (key.table() == Key.Table.WAITER) {
        leaveQueue(key);
      }
    }
    for (Key key : List.copyOf(session.requests.values())) {
      Item.Lock lock = store.get(key, Item.Lock.class);
      if (lock.lockDelayMs() == 0) {
        passOn(key);
      } else {
        store.nextRevision();
        store.put(
            key,
            new Item.Lock(
                0, 0, lock.revision(), store.timeMs, lock.lockDelayMs(), lock.waiting(), false));
        announce(key);
      }
    }
  }

  /** Refuses a write whose grant has ended or is being revoked. */
  void requireHeld(String cluster, Op.Bound op) {
    Item.Lock lock = store.get(Key.ofLock(cluster, op.kind(), op.lock()), Item.Lock.class);
    if (lock == null || lock.sessionId() == 0 || lock.revision() != op.token() || lock.revoking()) {
      throw new CoordinationException(
          Reason.LOCK_LOST,
          format(
              "%s '%s' is no longer held with token %d: acquire it again",
              op.kind().word(), op.lock(), op.token()));
    }
  }

  /** Publishes a change of {@link Protocol#LEADERS}, at the revision after the token. */
  private void announce(Key key) {
    if (Capability.PUBLISHED_LEADERS.isIn(store.formatVersion())
        && key.lockKind() == LockKind.ELECTION) {
      events.accept(
          key.cluster(),
          new Event.EntryChanged(
              store.nextRevision(),
              Protocol.LEADERS,
              Protocol.leaderKey(key.name()),
              new Queries(store, 0).leader(key)));
    }
  }
}
