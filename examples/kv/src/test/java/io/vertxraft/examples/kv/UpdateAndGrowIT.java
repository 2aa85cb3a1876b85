package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three members of the previous release are updated in turn, and then there are five. */
@Tag("long")
@Tag("extended")
class UpdateAndGrowIT extends ProcessStory {
  private static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

  /** What the members say about a change until it is taken, each text once. */
  private List<String> refusals(JsonObject change) throws IOException {
    Set<String> refusals = new LinkedHashSet<>();
    Await.response(
        "an accepted change",
        () -> askForMembers("n1", change),
        answer -> {
          if (answer.status() != 200) {
            refusals.add(answer.text());
          }
          return answer.status() == 200;
        });
    return List.copyOf(refusals);
  }

  @Test
  void a_group_of_the_previous_release_is_updated_member_by_member_and_grows_to_five()
      throws Exception {
    String old = PreviousRelease.server();
    describe(FOUNDERS.toArray(String[]::new));
    for (String id : FOUNDERS) {
      running.put(id, ChildProcess.ofRelease(old, directory, httpPorts.get(id), arguments.get(id)));
    }
    for (String id : FOUNDERS) {
      running.get(id).awaitHealthy();
    }
    describeNewcomer("n4");
    describeNewcomer("n5");
    JsonObject grow =
        new JsonObject()
            .put(
                "add",
                String.format(
                    Locale.ROOT, "n4=%s,n5=%s", newcomers.get("n4"), newcomers.get("n5")));
    Queue<String> acknowledged;
    try (SteadyWriters writers = new SteadyWriters(2, running)) {
      writers.awaitMore();
      for (String id : FOUNDERS) {
        running.get(id).terminate();
        start(id);
        running.get(id).awaitHealthy();
        writers.awaitMore();
      }
      startWaiting("n4");
      startWaiting("n5");
      assertThat(refusals(grow)).allMatch(text -> text.contains("retry"));
      awaitMembers("n2", List.of("n1", "n2", "n3", "n4", "n5"));
      running.remove("n1").kill();
      running.remove("n2").kill();
      writers.awaitMore();
      acknowledged = writers.stop();
    }
    for (String key : acknowledged) {
      assertThat(served(() -> running.get("n5").http().get(key)).text()).as(key).isEqualTo(key);
    }
  }
}
