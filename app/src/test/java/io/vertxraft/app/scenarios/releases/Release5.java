package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.releases.Calls.Backfill;
import io.vertxraft.app.scenarios.releases.Release4.Order;
import io.vertxraft.app.scenarios.releases.Release4.State;

/** Continues the rename: it still writes both components, but reads {@code payments}. */
final class Release5 {
  private Release5() {}

  static RaftModel<State> model() {
    return Release4.reading(Order::payments)
        .retire(Order.class, "paid", "payments")
        .writeVoid("backfill", Backfill.class, (s, w, ctx) -> {});
  }
}
