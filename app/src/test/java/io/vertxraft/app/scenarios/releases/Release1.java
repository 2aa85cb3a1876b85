package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Release0.Order;
import io.vertxraft.app.scenarios.releases.Release0.State;
import java.util.List;

/** Corrects the exception: an order without a customer belongs to a guest. */
final class Release1 {
  private Release1() {}

  static RaftModel<State> model() {
    return Release0.define(RaftModel.transactional(State.class), Release1::place)
        .version(1)
        .after(Release0.managed());
  }

  static String customerOf(Place place) {
    return place.customer() == null ? "guest" : place.customer().strip();
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    long id = ctx.revision();
    String receipt = "R" + id;
    state.orders().put(id, new Order(place.request(), customerOf(place), receipt, List.of()));
    return new Placed(id, receipt);
  }
}
