package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.releases.Calls.Backfill;
import io.vertxraft.app.scenarios.releases.Calls.Backlog;
import io.vertxraft.app.scenarios.releases.Calls.Pay;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Calls.Tip;
import java.util.List;

/** Adds the component {@code region} and an index on it, which a backfill completes. */
final class Release3 {
  record Order(long request, String customer, String receipt, List<Long> paid, String region) {}

  record RegionKey(String region, long order) {}

  record State(StateMap<Long, Order> orders, StateMap<RegionKey, Boolean> byRegion) {}

  private Release3() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .version(1)
        .write("place", Place.class, Release3::place)
        .writeVoid("pay", Pay.class, (s, w, ctx) -> pay(s, w.order(), w.request()))
        .writeVoid("tip", Tip.class, (s, w, ctx) -> pay(s, w.order(), w.request()))
        .writeVoid(
            "backfill",
            Backfill.class,
            (s, w, ctx) -> w.convert(s.orders(), (id, old) -> store(s, id, old, old.paid()), ctx))
        .query("backlog", Backlog.class, (s, q) -> (long) s.orders().size() - s.byRegion().size());
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    String receipt = Release2.newReceipt();
    Order order = new Order(place.request(), Release1.customerOf(place), receipt, null, null);
    store(state, ctx.revision(), order, List.of());
    return new Placed(ctx.revision(), receipt);
  }

  private static void pay(State state, long id, long request) {
    Order old = state.orders().get(id);
    store(state, id, old, Calls.with(old.paid(), request));
  }

  private static void store(State state, long id, Order order, List<Long> paid) {
    String region = Calls.regionOf(order.customer());
    state
        .orders()
        .put(id, new Order(order.request(), order.customer(), order.receipt(), paid, region));
    state.byRegion().put(new RegionKey(region, id), true);
  }
}
