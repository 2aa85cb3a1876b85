package io.vertxraft.app.testkit.bugs;

import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.TemporaryRefusalException;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Simulates a model with keys, expiry and tasks. It has no invariant, so only the oracles judge.
 */
public final class ServiceSimulation {
  record Orders(@Expires(by = "keptUntil") StateMap<Long, Order> orders) {}

  record Order(Instant keptUntil, UUID task, Instant shippedAt) {}

  /** Is refused for a negative time. */
  record Place(long keptMs) implements Write<Long> {}

  record Withdraw(long order) implements Write<Boolean> {}

  record Forget(String scope) implements Write<Void> {}

  record Ship(long order) {}

  record Shipped(long order) implements Write<Void> {}

  private static final RaftModel<Orders> MODEL =
      RaftModel.transactional(Orders.class)
          .write("place", Place.class, ServiceSimulation::place)
          .writeVoid("shipped", Shipped.class, ServiceSimulation::shipped)
          .write("withdraw", Withdraw.class, ServiceSimulation::withdraw)
          .writeVoid("forget", Forget.class, (s, w, ctx) -> ctx.eraseReplies(w.scope()))
          .task("ship", Ship.class, (s, ship, error, ctx) -> s.orders().remove(ship.order()));

  private ServiceSimulation() {}

  private static long place(Orders state, Place place, WriteContext context) {
    if (place.keptMs() < 0) {
      throw new CommandRefusedException("INVALID", "keptMs is negative");
    } else if (context.timeMs() % 10 == 0) {
      throw new TemporaryRefusalException("BUSY", "retry later");
    }
    long id = context.revision();
    Instant keptUntil = context.now().plusMillis(place.keptMs());
    TaskOptions options =
        new TaskOptions()
            .setKey("k" + place.keptMs())
            .setDelay(Duration.ofMillis(place.keptMs() / 20));
    UUID task =
        place.keptMs() == 0
            ? context.enqueue(new Ship(id))
            : context.enqueue(new Ship(id), options);
    state.orders().put(id, new Order(keptUntil, task, null));
    return id;
  }

  private static boolean withdraw(Orders state, Withdraw withdraw, WriteContext context) {
    Order order = state.orders().get(withdraw.order());
    return order != null && context.cancel(order.task());
  }

  private static void shipped(Orders state, Shipped shipped, WriteContext context) {
    // While the time is disputed, this makes the leader store the result.
    Instant now = context.now();
    Order order = state.orders().get(shipped.order());
    if (order != null) {
      state.orders().put(shipped.order(), new Order(order.keptUntil(), order.task(), now));
    }
  }

  private static Write<?> anyWrite(SimRandom random, AppSimulation.Replies replies) {
    var placed = replies.to(Place.class);
    if (!placed.isEmpty() && random.chance(0.2)) {
      return new Withdraw(placed.get(placed.size() - 1).value());
    } else if (random.chance(0.02)) {
      return new Forget("a");
    }
    String key = "k" + random.below(50);
    Place place = new Place(random.between(-1, 4) * 1_500);
    Idempotent<Long> keyed =
        (random.chance(0.5) ? Idempotent.of("a", key, place) : Idempotent.of("1:a/" + key, place))
            .retainedFor(Duration.ofSeconds(3));
    keyed = random.chance(0.3) ? keyed.withFingerprint(key) : keyed;
    return random.chance(0.5) ? keyed.withOutcome() : keyed;
  }

  /** Returns the report of the first seed that fails, or an empty text. */
  public static String run(long seeds, String profile) {
    try {
      AppSimulation.of(MODEL)
          .writes(ServiceSimulation::anyWrite)
          .worker(
              Ship.class,
              new WorkerOptions().setBackoffMs(100).setAttemptsMax(2),
              task ->
                  task.attempt() == 1 && task.id().getLeastSignificantBits() % 3 == 0
                      ? Future.failedFuture("the carrier is down")
                      : Future.succeededFuture(new Shipped(task.value().order())))
          .profile(Profile.valueOf(profile))
          .seconds(8)
          .writesPerSecond(20)
          .seeds(1, seeds)
          .threads(1)
          .run();
      return "";
    } catch (AssertionError violation) {
      return violation.getMessage();
    }
  }
}
