package io.vertxraft.examples.webhooks;

import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** The replicated state. A delivery has the id of its task. */
record Webhooks(@Expires(by = "expiresAt") StateMap<UUID, Webhooks.Delivery> deliveries) {
  /** How long a delivery can be looked up after its last change. */
  static final Duration RETENTION = Duration.ofDays(7);

  static final RaftModel<Webhooks> MODEL =
      RaftModel.transactional(Webhooks.class)
          .write("accept", Accept.class, Webhooks::accept)
          .task("deliver", Deliver.class)
          .writeVoid("finish", Finish.class, Webhooks::finish)
          .query("find", Find.class, (state, find) -> state.deliveries().get(find.id()));

  enum Status {
    PENDING,
    DELIVERED,
    REFUSED
  }

  /** While it is pending, it has no {@code httpStatus} and no {@code attempts}. */
  record Delivery(Status status, Integer httpStatus, Integer attempts, Instant expiresAt) {}

  record Accept(String receiver, String event) implements Write<UUID> {}

  record Deliver(String receiver, String event) {}

  record Finish(UUID id, int httpStatus, int attempts) implements Write<Void> {}

  record Find(UUID id) implements Query<Delivery> {}

  private UUID accept(Accept write, WriteContext context) {
    // Each receiver gets its events in their order, and one that is down delays no other.
    TaskOptions inOrder = new TaskOptions().setKey(write.receiver());
    UUID id = context.enqueue(new Deliver(write.receiver(), write.event()), inOrder);
    deliveries.put(id, new Delivery(Status.PENDING, null, null, context.now().plus(RETENTION)));
    return id;
  }

  private void finish(Finish write, WriteContext context) {
    Status status = write.httpStatus() / 100 == 2 ? Status.DELIVERED : Status.REFUSED;
    Instant expiresAt = context.now().plus(RETENTION);
    deliveries.put(
        write.id(), new Delivery(status, write.httpStatus(), write.attempts(), expiresAt));
  }
}
