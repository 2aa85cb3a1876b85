package io.vertxraft.runtime.events;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.RaftEvent;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Delivers the node's events to its subscribers, each on its own context. */
public final class EventHub {
  private static final Logger LOG = Logs.of(EventHub.class);
  private static final Logger EVENTS = Logs.of("io.vertxraft.events");
  private static final int BUFFERED_MAX = 1_000;

  private final CopyOnWriteArrayList<Subscription> subscriptions = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  /** Returns a stream of all future events; may be called on any thread. */
  public ReadStream<RaftEvent> subscribe(Executor context) {
    Subscription subscription = new Subscription(context);
    subscription.join();
    return subscription.handlers;
  }

  public void publish(RaftEvent event) {
    EVENTS.log(Logger.Level.DEBUG, () -> words(event));
    subscriptions.forEach(subscription -> subscription.push(event));
  }

  private static String words(RaftEvent event) {
    return format(
        "group '%s' on node '%s', term %d, %s: %s%s%s%s",
        event.getGroupId(),
        event.getNodeId(),
        event.getTerm(),
        event.getRole(),
        event.getType(),
        event.getLeaderId() == null ? "" : ", leader " + event.getLeaderId(),
        event.getPeerId() == null ? "" : ", peer " + event.getPeerId(),
        event.getCause() == null ? "" : ", because: " + event.getCause());
  }

  public void close() {
    closed = true;
    subscriptions.forEach(Subscription::end);
    subscriptions.clear();
  }

  /** One subscriber. Confined to its context, except for the handlers. */
  private final class Subscription {
    private final Executor context;
    private final ArrayDeque<RaftEvent> buffered = new ArrayDeque<>();
    private final ReadStreamHandlers<RaftEvent> handlers = new ReadStreamHandlers<>(this::changed);
    private boolean ending;
    private boolean over;

    Subscription(Executor context) {
      this.context = context;
    }

    /**
     * Unsubscribes when the handler is removed, and subscribes again when one is set. May be called
     * on any thread.
     */
    private void changed() {
      if (handlers.isRead()) {
        join();
      } else if (handlers.isUnread()) {
        subscriptions.remove(this);
      }
      onContext(this::deliver);
    }

    void join() {
      // Check after adding, so that either this method or a concurrent close ends the stream.
      if (subscriptions.addIfAbsent(this) && closed) {
        end();
      }
    }

    void push(RaftEvent event) {
      onContext(
          () -> {
            if (buffered.size() == BUFFERED_MAX) {
              buffered.poll();
            }
            buffered.add(event);
            deliver();
          });
    }

    void end() {
      onContext(
          () -> {
            ending = true;
            deliver();
          });
    }

    /** Runs a task on the subscriber's context, and drops the subscriber if that is closed. */
    private void onContext(Runnable task) {
      try {
        context.execute(task);
      } catch (RuntimeException e) {
        subscriptions.remove(this);
        LOG.log(Logger.Level.DEBUG, "the context of a subscriber to events is gone", e);
      }
    }

    private void deliver() {
      handlers.tell();
      while (!buffered.isEmpty()) {
        Handler<RaftEvent> taker = handlers.taker();
        if (taker == null) {
          return;
        }
        give(taker, buffered.poll());
      }
      if (ending && !over) {
        over = true;
        handlers.end();
      }
    }

    /** Delivers an event. An exception from the handler does not affect later events. */
    private void give(Handler<RaftEvent> taker, RaftEvent event) {
      try {
        taker.handle(event);
      } catch (RuntimeException e) {
        if (!handlers.report(e)) {
          onContext(this::deliver);
          throw e;
        }
      }
    }
  }
}
