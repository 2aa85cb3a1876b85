package io.vertxraft.app.testkit;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Instant;
import java.util.UUID;

/** A model with idempotent writes, expiry and tasks. A parcel is stored by the id of its task. */
record Parcels(@Expires(by = "keptUntil") StateMap<UUID, Parcel> parcels) {
  record Parcel(int deliveries, Instant keptUntil, Instant sentAt) {}

  /** Is refused without a recipient; 0 keeps the parcel forever. */
  record Send(String to, long keptMs) implements Write<UUID> {}

  record Delivered(UUID id) implements Write<Void> {}

  record Deliveries(UUID id) implements Query<Integer> {}

  record Deliver(String to) {}

  static final RaftModel<Parcels> MODEL =
      RaftModel.transactional(Parcels.class)
          .write("send", Send.class, Parcels::send)
          .writeVoid("delivered", Delivered.class, Parcels::delivered)
          .query("deliveries", Deliveries.class, Parcels::deliveries)
          .task("deliver", Deliver.class);

  private UUID send(Send send, WriteContext context) {
    if (send.to().isEmpty()) {
      throw new CommandRefusedException("NO_RECIPIENT", "the parcel has no recipient");
    }
    UUID id = context.enqueue(new Deliver(send.to()));
    Instant now = context.now();
    parcels.put(id, new Parcel(0, send.keptMs() == 0 ? null : now.plusMillis(send.keptMs()), now));
    return id;
  }

  private void delivered(Delivered write, WriteContext context) {
    Parcel parcel = parcels.get(write.id());
    if (parcel == null) {
      throw new CommandRefusedException("GONE", "the parcel has expired");
    }
    parcels.put(
        write.id(), new Parcel(parcel.deliveries() + 1, parcel.keptUntil(), parcel.sentAt()));
  }

  private int deliveries(Deliveries query) {
    Parcel parcel = parcels.get(query.id());
    return parcel == null ? -1 : parcel.deliveries();
  }
}
