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

/** Begins to rename {@code paid} to {@code payments}: it writes both, and has a backfill. */
final class Release4 {
  record Order(
      long request,
      String customer,
      String receipt,
      List<Long> paid,
      List<Long> payments,
      String region) {
    /** The previous release changes only {@code paid}, and the next one drops it. */
    List<Long> current() {
      return paid != null ? paid : payments;
    }

    Order with(List<Long> both) {
      return new Order(request, customer, receipt, both, both, region);
    }

    boolean lags() {
      return !current().equals(payments);
    }
  }

  record State(StateMap<Long, Order> orders, StateMap<RegionKey, Boolean> byRegion) {}

  private Release4() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .version(1)
        .write("place", Place.class, Release4::place)
        .writeVoid("pay", Pay.class, (s, w, ctx) -> pay(s, w.order(), w.request()))
        .writeVoid("tip", Tip.class, (s, w, ctx) -> pay(s, w.order(), w.request()))
        .writeVoid(
            "backfill",
            Backfill.class,
            (s, w, ctx) ->
                w.convert(
                    s.orders(), (id, old) -> s.orders().put(id, old.with(old.current())), ctx))
        .query("backlog", Backlog.class, (s, q) -> s.orders().values().filter(Order::lags).count());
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

  private static void pay(State state, long id, long request) {
    state.orders().update(id, old -> old.with(Calls.with(old.current(), request)));
  }
}
