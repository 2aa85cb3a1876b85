package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.testkit.AppSimulation.Reply;
import io.vertxraft.app.testkit.Parcels.Deliver;
import io.vertxraft.app.testkit.Parcels.Delivered;
import io.vertxraft.app.testkit.Parcels.Send;
import io.vertxraft.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation of a model with a setup, idempotency keys, expiry and tasks. */
@Tag("integration")
class ServiceSimulationTest {
  private static Write<?> anyWrite(SimRandom random) {
    Send send = new Send(random.chance(0.2) ? "" : "ada", random.below(4) * 1_500);
    return new Idempotent<>(
        "k" + random.below(300), send, Duration.ofSeconds(random.between(1, 9)));
  }

  private static AppSimulation<Parcels> brief() {
    return AppSimulation.of(Parcels.MODEL)
        .seconds(3)
        .writesPerSecond(20)
        .threads(1)
        .seeds(1, 1)
        .writes(ServiceSimulationTest::anyWrite)
        .worker(
            Deliver.class,
            new WorkerOptions().setBackoffMs(100).setTimeoutMs(1_500),
            task ->
                task.attempt() == 1 && task.id().getLeastSignificantBits() % 3 == 0
                    ? Future.failedFuture("nobody is in")
                    : Future.succeededFuture(new Delivered(task.id())));
  }

  @Test
  @Tag("search")
  void keysExpiryAndTasksHoldUnderFaults() {
    brief()
        .setup(group -> group.apply(new Send("first", 0)))
        .invariant(
            state -> assertThat(state.parcels().values()).allMatch(each -> each.deliveries() <= 1))
        .seconds(10)
        .seeds(1, Long.getLong("sim.seeds", 4))
        .run();
  }

  @Test
  void theGeneratorSeesTheRepliesOfTheSetupAndOfItsOwnWrites() {
    List<Reply<Send, UUID>> ofSetup = new ArrayList<>();
    Set<String> recipients = new HashSet<>();
    Send first = new Send("first", 0);

    brief()
        .setup(group -> ofSetup.add(new Reply<>(first, group.apply(first))))
        .writes(
            (random, replies) -> {
              assertThat(replies.to(Send.class)).startsWith(ofSetup.get(0));
              replies.to(Send.class).forEach(reply -> recipients.add(reply.write().to()));
              return anyWrite(random);
            })
        .run();

    assertThat(recipients).containsExactlyInAnyOrder("first", "ada");
  }

  @Test
  void onlyAFailingRunLogs() {
    try (Warnings warnings = new Warnings()) {
      brief().run();
      assertThat(warnings.text()).isEmpty();

      AppSimulation<Parcels> failing = brief().writes(random -> new Send(null, 0));
      assertThatThrownBy(failing::run).hasMessageContaining("threw");
      assertThat(warnings.text()).contains("NullPointerException");
    }
  }
}
