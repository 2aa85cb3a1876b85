package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.scenarios.releases.Calls.Pay;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Calls.Tip;
import java.util.List;

/** The first release, whose handler throws for an order without a customer. */
final class Release0 {
  record Order(long request, String customer, String receipt, List<Long> paid) {}

  record State(StateMap<Long, Order> orders) {}

  private Release0() {}

  static RaftModel<State> managed() {
    return define(RaftModel.managed(State.class), Release0::place);
  }

  static RaftModel<State> transactional() {
    return define(RaftModel.transactional(State.class), Release0::place)
        .version(1)
        .after(managed());
  }

  static RaftModel<State> define(RaftModel<State> base, WriteHandler<State, Place, Placed> place) {
    return base.write("place", Place.class, place)
        .writeVoid("pay", Pay.class, (s, w, ctx) -> pay(s, w.order(), w.request()))
        .writeVoid("tip", Tip.class, (s, w, ctx) -> pay(s, w.order(), w.request()));
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    long id = ctx.revision();
    String receipt = "R" + id;
    state
        .orders()
        .put(id, new Order(place.request(), place.customer().strip(), receipt, List.of()));
    return new Placed(id, receipt);
  }

  private static void pay(State state, long id, long request) {
    Order old = state.orders().get(id);
    List<Long> paid = Calls.with(old.paid(), request);
    state.orders().put(id, new Order(old.request(), old.customer(), old.receipt(), paid));
  }
}
