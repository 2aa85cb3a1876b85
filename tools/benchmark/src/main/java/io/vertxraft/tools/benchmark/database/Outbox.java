package io.vertxraft.tools.benchmark.database;

import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.Write;
import java.time.Instant;
import java.util.UUID;

/** A service that stores messages, delivers them by tasks, and has sessions that expire. */
record Outbox(
    StateMap<Integer, Message> messages,
    StateValue<Long> accepted,
    StateValue<Long> delivered,
    @Expires(by = "expiresAt") StateMap<UUID, Session> sessions) {
  static final int MESSAGES = 100_000;
  static final int BODY_CHARS = 100;
  static final int TASK_KEYS = 10_000;

  static final RaftModel<Outbox> MODEL =
      RaftModel.transactional(Outbox.class)
          .task("deliver", Deliver.class)
          .writeVoid("store", Store.class, (s, w, ctx) -> s.store(w.id(), w.body()))
          .writeVoid(
              "accept",
              Accept.class,
              (s, w, ctx) -> {
                s.accept(w.id(), w.body());
                ctx.enqueue(new Deliver(w.id()));
              })
          .writeVoid(
              "acceptInOrder",
              AcceptInOrder.class,
              (s, w, ctx) -> {
                s.accept(w.id(), w.body());
                ctx.enqueue(
                    new Deliver(w.id()), new TaskOptions().setKey("k" + w.id() % TASK_KEYS));
              })
          .writeVoid(
              "delivered",
              Delivered.class,
              (s, w, ctx) -> {
                s.messages.update(w.id(), old -> new Message(old.body(), w.status()));
                s.delivered.merge(1L, Long::sum);
              })
          .writeVoid("open", Open.class, (s, w, ctx) -> s.open(w))
          .query("counts", Count.class, (s, q) -> s.counts());

  record Message(String body, int status) {}

  record Session(long user, Instant expiresAt) {}

  record Store(int id, String body) implements Write<Void> {}

  /** Like {@link Store}, and enqueues the delivery. */
  record Accept(int id, String body) implements Write<Void> {}

  /** Like {@link Accept}, with one of {@link #TASK_KEYS} keys. */
  record AcceptInOrder(int id, String body) implements Write<Void> {}

  record Deliver(int id) {}

  record Delivered(int id, int status) implements Write<Void> {}

  record Open(int count, Instant expiresAt) implements Write<Void> {}

  record Count() implements Query<Counts> {}

  record Counts(Long accepted, Long delivered, int sessions) {}

  private void store(int id, String body) {
    messages.put(id, new Message(body, 0));
  }

  private void accept(int id, String body) {
    store(id, body);
    accepted.merge(1L, Long::sum);
  }

  private void open(Open open) {
    for (int user = 0; user < open.count(); user++) {
      sessions.put(UUID.randomUUID(), new Session(user, open.expiresAt()));
    }
  }

  private Counts counts() {
    return new Counts(accepted.get(), delivered.get(), sessions.size());
  }
}
