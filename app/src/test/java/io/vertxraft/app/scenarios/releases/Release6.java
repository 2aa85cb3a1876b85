package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.releases.Calls.InRegion;
import io.vertxraft.app.scenarios.releases.Calls.Page;
import io.vertxraft.app.scenarios.releases.Calls.Pay;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Calls.Row;
import io.vertxraft.app.scenarios.releases.Release3.RegionKey;
import java.util.List;
import java.util.Map;

/** Removes the writes {@code tip} and {@code backfill}, and discards {@code paid}. */
final class Release6 {
  record Order(long request, String customer, String receipt, List<Long> payments, String region) {
    Order with(long payment) {
      return new Order(request, customer, receipt, Calls.with(payments, payment), region);
    }
  }

  record State(StateMap<Long, Order> orders, StateMap<RegionKey, Boolean> byRegion) {}

  private Release6() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .version(1)
        .discard(Order.class, "paid", "payments")
        .write("place", Place.class, Release6::place)
        .writeVoid(
            "pay",
            Pay.class,
            (s, w, ctx) -> s.orders().update(w.order(), old -> old.with(w.request())))
        .query(
            "page",
            Page.class,
            (s, q) ->
                s.orders()
                    .above(q.above())
                    .entries()
                    .limit(Calls.PAGE_ROWS)
                    .map(Release6::row)
                    .toList())
        .query(
            "inRegion",
            InRegion.class,
            (s, q) -> s.byRegion().withPrefix(q.region()).keys().map(RegionKey::order).toList());
  }

  private static Placed place(State state, Place place, WriteContext ctx) {
    long id = ctx.revision();
    String customer = Release1.customerOf(place);
    String receipt = Release2.newReceipt();
    String region = Calls.regionOf(customer);
    state.orders().put(id, new Order(place.request(), customer, receipt, List.of(), region));
    state.byRegion().put(new RegionKey(region, id), true);
    return new Placed(id, receipt);
  }

  private static Row row(Map.Entry<Long, Order> entry) {
    Order order = entry.getValue();
    return new Row(
        entry.getKey(), order.request(), order.receipt(), order.region(), order.payments());
  }
}
