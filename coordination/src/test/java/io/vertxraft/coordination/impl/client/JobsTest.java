package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertxraft.coordination.impl.codec.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job that is due every minute, in virtual time. */
@Tag("integration")
class JobsTest {
  private static final Schedule EVERY_MINUTE = CronSchedule.parse("j", "* * * * *", "UTC");

  private final SimGroup group = new SimGroup();
  private final SimGroup.Node a = group.join("a");
  private final SimGroup.Node b = group.join("b");
  private final List<String> runs = new ArrayList<>();

  private JobRunner schedule(SimGroup.Node node, boolean atMostOnce, long durationMs) {
    JobRunner.Task task =
        (dueMs, grant) -> {
          runs.add(node.client.settings().nodeId() + (dueMs - SimGroup.EPOCH_MS) / 60_000);
          Promise<Void> done = Promise.promise();
          node.client.after(durationMs, done::complete);
          return done.future();
        };
    return node.on(
        client ->
            client.job(
                new JobSettings("j", EVERY_MINUTE, "minutely", atMostOnce, 0, 0, 0, 0), task));
  }

  @Test
  void aNodeWithALateClockRepeatsNothing() {
    b.clockOffsetMs = -20_000;
    schedule(a, false, 100);
    schedule(b, false, 100);

    group.run(210_000);

    assertThat(runs).containsExactly("a1", "a2", "a3");
  }

  @Test
  void anInterruptedRunIsRepeatedElsewhere() {
    b.clockOffsetMs = -1_000;
    schedule(a, false, 30_000);
    schedule(b, false, 100);
    group.until(() -> runs.size() == 1);

    a.machine.crash();

    assertThat(group.until(() -> runs.size() == 2)).isLessThan(10_500);
    assertThat(runs).containsExactly("a1", "b1");
  }

  @Test
  void anInterruptedRunOfAJobThatIsAtMostOnceIsNot() {
    b.clockOffsetMs = -1_000;
    schedule(a, true, 30_000);
    schedule(b, true, 100);
    group.until(() -> runs.size() == 1);

    a.machine.crash();

    group.until(() -> runs.size() == 2);
    assertThat(runs).containsExactly("a1", "b2");
  }

  @Test
  void runsDoNotOverlapAndOnlyTheLastMissedOneIsMadeUp() {
    b.clockOffsetMs = -1_000;
    schedule(a, false, 150_000);
    schedule(b, false, 100);
    group.until(() -> runs.size() == 1);

    group.run(149_000);
    assertThat(runs).containsExactly("a1");
    group.run(2_000);

    assertThat(runs).extracting(run -> run.substring(1)).containsExactly("1", "3");
  }

  @Test
  void aRunThatWasDueWhileNoNodeHadTheJobIsMadeUp() {
    schedule(a, false, 100);
    group.run(1_000);
    group.await(a.on(CoordinationClient::close));
    group.run(150_000);

    schedule(b, false, 100);
    group.run(1_000);

    assertThat(runs).containsExactly("b2");
  }

  @Test
  void forgettingAJobUndoesTheClaimOfAWrongClock() {
    a.clockOffsetMs = 86_400_000;
    schedule(a, false, 100);
    group.run(1_000);
    group.await(a.on(CoordinationClient::close));
    schedule(b, false, 100);
    group.run(70_000);
    assertThat(runs).isEmpty();

    assertThat(group.await(group.admin().forgetJob("default", "j"))).isEqualTo(Reply.Status.OK);

    group.until(() -> runs.size() == 1);
    assertThat(runs).containsExactly("b2");
  }

  @Test
  void aNodeThatIsSlightlyAheadDoesNotGetAllRuns() {
    a.clockOffsetMs = 3;
    schedule(a, false, 100);
    schedule(b, false, 100);

    group.run(20 * 60_000 + 1_000);

    assertThat(runs).hasSize(20).filteredOn(run -> run.startsWith("b")).hasSizeBetween(5, 15);
  }
}
