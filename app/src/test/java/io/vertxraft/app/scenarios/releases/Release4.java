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
import io.vertxraft.app.scenarios.releases.Release3.RegionKey;
import java.util.List;
import java.util.function.Function;

/**
 * Begins to rename {@code paid} to {@code payments}: it writes both, reads the old one, and has a
 * backfill.
 */
final class Release4 {
  record Order(
      long request,
      String customer,
      String receipt,
      List<Long> paid,
      List<Long> payments,
      String region) {
    Order with(List<Long> both) {
      return new Order(request, customer, receipt, both, both, region);
    }

    boolean lags() {
      return !paid.equals(payments);
    }
  }

  record State(StateMap<Long, Order> orders, StateMap<RegionKey, Boolean> byRegion) {}

  private Release4() {}

  static RaftModel<State> model() {
    return reading(Order::paid)
        .writeVoid(
            "backfill",
            Backfill.class,
            (s, w, ctx) ->
                w.convert(s.orders(), (id, old) -> s.orders().put(id, old.with(old.paid())), ctx))
        .query("backlog", Backlog.class, (s, q) -> s.orders().values().filter(Order::lags).count());
  }

  static RaftModel<State> reading(Function<Order, List<Long>> current) {
    return RaftModel.transactional(State.class)
        .version(1)
        .write("place", Place.class, Release4::place)
        .writeVoid("pay", Pay.class, (s, w, ctx) -> pay(s, w.order(), w.request(), current))
        .writeVoid("tip", Tip.class, (s, w, ctx) -> pay(s, w.order(), w.request(), current));
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    long id = ctx.revision();
    String customer = Release1.customerOf(place);
    String receipt = Release2.newReceipt();
    String region = Calls.regionOf(customer);
    state
        .orders()
        .put(id, new Order(place.request(), customer, receipt, List.of(), List.of(), region));
    state.byRegion().put(new RegionKey(region, id), true);
    return new Placed(id, receipt);
  }

  private static void pay(State state, long id, long request, Function<Order, List<Long>> current) {
    state.orders().update(id, old -> old.with(Calls.with(current.apply(old), request)));
  }
}
