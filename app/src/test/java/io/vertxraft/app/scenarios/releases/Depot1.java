package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.scenarios.releases.Depot.IsQueued;
import io.vertxraft.app.scenarios.releases.Depot.Take;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The first release of the depot, which is written without regard to a later one. */
final class Depot1 {
  sealed interface Status {}

  record Queued() implements Status {}

  record Running(int leases) implements Status {}

  record Done(Running run) implements Status {}

  record Job(String title, Status status) {}

  record Line(String sku, int count) {}

  record Coupon(String code) {}

  record Order(String customer, List<Line> lines, Set<Coupon> coupons) {}

  record State(
      StateMap<Long, Job> jobs,
      StateMap<Long, Job> pastJobs,
      StateMap<Long, Order> orders,
      StateMap<Long, Order> pastOrders) {}

  private Depot1() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .write("take", Take.class, (s, take, ctx) -> take(s, take))
        .query(
            "isQueued",
            IsQueued.class,
            (s, q) ->
                s.jobs().containsKey(q.id()) && s.jobs().get(q.id()).status() instanceof Queued);
  }

  private static Depot take(State s, Take take) {
    long id = take.id();
    Job job = s.jobs().get(id);
    Order order = s.orders().get(id);
    switch (take.step()) {
      case SUBMIT -> s.jobs().put(id, new Job("pack", new Queued()));
      case PLACE -> {
        List<Line> lines = List.of(new Line("tea", 1), new Line("milk", 1), new Line("jam", 1));
        s.orders().put(id, new Order("ada", lines, Set.of(new Coupon("welcome"))));
      }
      case CLAIM -> s.jobs().put(id, new Job(job.title(), new Running(1)));
      case RENEW ->
          s.jobs()
              .put(id, new Job(job.title(), new Running(((Running) job.status()).leases() + 1)));
      case EDIT -> s.orders().put(id, edited(order));
      case REORDER -> s.orders().put(-id, new Order("bob", order.lines(), order.coupons()));
      case FINISH -> s.jobs().put(id, new Job(job.title(), new Done((Running) job.status())));
      case ARCHIVE -> {
        s.jobs().remove(id);
        s.pastJobs().put(id, job);
        s.orders().remove(id);
        s.pastOrders().put(id, order);
      }
    }
    return Depot.WITHOUT_NOTES;
  }

  /** Moves the last line to the front, changes the first, and builds the second again. */
  private static Order edited(Order order) {
    Line tea = order.lines().get(0);
    Line milk = order.lines().get(1);
    Set<Coupon> coupons = new HashSet<>(order.coupons());
    coupons.add(new Coupon("bulk"));
    return new Order(
        order.customer(),
        List.of(
            order.lines().get(2),
            new Line(tea.sku(), tea.count() + 1),
            new Line(milk.sku(), milk.count())),
        coupons);
  }
}
