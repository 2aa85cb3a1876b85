package io.vertxraft.app.testkit.bugs;

import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.time.Duration;
import java.time.Instant;

/**
 * Simulates a model with keys, expiry and tasks. It has no invariant, so only the oracles judge.
 */
public final class ServiceSimulation {
  record Orders(@Expires(by = "keptUntil") StateMap<Long, Order> orders) {}

  record Order(Instant keptUntil, boolean isShipped) {}

  /** Is refused for a negative time. */
  record Place(long keptMs) implements Write<Long> {}

  record Ship(long order) {}

  record Shipped(long order) implements Write<Void> {}

  private static final RaftModel<Orders> MODEL =
      RaftModel.transactional(Orders.class)
          .write("place", Place.class, ServiceSimulation::place)
          .writeVoid("shipped", Shipped.class, ServiceSimulation::shipped)
          .task("ship", Ship.class);

  private ServiceSimulation() {}

  private static long place(Orders state, Place place, WriteContext context) {
    if (place.keptMs() < 0) {
      throw new CommandRefusedException("INVALID", "keptMs is negative");
    }
    state
        .orders()
        .put(context.revision(), new Order(context.now().plusMillis(place.keptMs()), false));
    context.enqueue(new Ship(context.revision()));
    return context.revision();
  }

  private static void shipped(Orders state, Shipped shipped, WriteContext context) {
    Order order = state.orders().get(shipped.order());
    if (order != null) {
      state.orders().put(shipped.order(), new Order(order.keptUntil(), true));
    }
  }

  private static Write<?> anyWrite(SimRandom random) {
    return Idempotent.of("k" + random.below(100), new Place(random.between(-1, 4) * 1_500))
        .retainedFor(Duration.ofSeconds(3));
  }

  /** Returns the report of the first seed that fails, or an empty text. */
  public static String run(long seeds, String profile) {
    try {
      AppSimulation.of(MODEL)
          .writes(ServiceSimulation::anyWrite)
          .worker(
              Ship.class,
              new WorkerOptions().setBackoffMs(100),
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
