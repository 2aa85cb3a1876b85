package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.scenarios.releases.Depot.IsQueued;
import io.vertxraft.app.scenarios.releases.Depot.Take;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Adds a note to every stored record, and sets it at once. */
final class Depot2 {
  sealed interface Status {}

  record Queued(String note) implements Status {}

  record Running(int leases, String note) implements Status {}

  record Done(Running run, String note) implements Status {}

  record Job(String title, Status status, String note) {
    Job with(Status next) {
      return new Job(title, next, note);
    }
  }

  record Line(String sku, int count, String note) {}

  record Coupon(String code, String note) {}

  record Order(String customer, List<Line> lines, Set<Coupon> coupons, String note) {}

  record State(
      StateMap<Long, Job> jobs,
      StateMap<Long, Job> pastJobs,
      StateMap<Long, Order> orders,
      StateMap<Long, Order> pastOrders) {}

  /** Returns the rows that an id has after its last step. */
  record Find(long id) implements Query<Rows> {}

  record Rows(Job job, Order order, Order reorder) {}

  private Depot2() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .write("take", Take.class, (s, take, ctx) -> take(s, take))
        .query(
            "isQueued",
            IsQueued.class,
            (s, q) ->
                s.jobs().containsKey(q.id()) && s.jobs().get(q.id()).status() instanceof Queued)
        .query(
            "find",
            Find.class,
            (s, q) ->
                new Rows(
                    s.pastJobs().get(q.id()), s.pastOrders().get(q.id()), s.orders().get(-q.id())));
  }

  /** Returns a note that no other record has, so that a misplaced one shows. */
  static String note(long id, String subject) {
    return subject + " of " + id;
  }

  private static Depot take(State s, Take take) {
    long id = take.id();
    Job job = s.jobs().get(id);
    Order order = s.orders().get(id);
    switch (take.step()) {
      case SUBMIT ->
          s.jobs().put(id, new Job("pack", new Queued(note(id, "queued")), note(id, "job")));
      case PLACE -> s.orders().put(id, placed(id));
      case CLAIM -> s.jobs().put(id, job.with(new Running(1, note(id, "running"))));
      case RENEW -> {
        Running run = (Running) job.status();
        s.jobs().put(id, job.with(new Running(run.leases() + 1, run.note())));
      }
      case EDIT -> s.orders().put(id, edited(id, order));
      case REORDER ->
          s.orders().put(-id, new Order("bob", order.lines(), order.coupons(), order.note()));
      case FINISH -> s.jobs().put(id, job.with(new Done((Running) job.status(), note(id, "done"))));
      case ARCHIVE -> {
        s.jobs().remove(id);
        s.pastJobs().put(id, job);
        s.orders().remove(id);
        s.pastOrders().put(id, order);
      }
    }
    return Depot.WITH_NOTES;
  }

  /** The first release sees its two coupons as one. */
  private static Order placed(long id) {
    return new Order(
        "ada",
        Stream.of("tea", "milk", "jam").map(sku -> new Line(sku, 1, note(id, sku))).toList(),
        Set.of(new Coupon("welcome", note(id, "spring")), new Coupon("welcome", note(id, "fall"))),
        note(id, "order"));
  }

  private static Order edited(long id, Order order) {
    List<Line> lines = order.lines();
    Line tea = lines.get(0);
    Set<Coupon> coupons = new HashSet<>(order.coupons());
    coupons.add(new Coupon("bulk", note(id, "bulk")));
    return new Order(
        order.customer(),
        List.of(lines.get(2), new Line(tea.sku(), tea.count() + 1, tea.note()), lines.get(1)),
        coupons,
        order.note());
  }
}
