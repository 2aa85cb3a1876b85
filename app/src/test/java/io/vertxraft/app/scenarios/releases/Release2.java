package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Release0.Order;
import io.vertxraft.app.scenarios.releases.Release0.State;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Makes receipts from the wall clock and a random id, and no longer has the managed model. */
final class Release2 {
  private Release2() {}

  static RaftModel<State> model() {
    return Release0.define(RaftModel.transactional(State.class), Release2::place).version(1);
  }

  static String newReceipt() {
    return Instant.now() + "/" + UUID.randomUUID();
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    Order order = new Order(place.request(), Release1.customerOf(place), newReceipt(), List.of());
    state.orders().put(ctx.revision(), order);
    return new Placed(ctx.revision(), order.receipt());
  }
}
