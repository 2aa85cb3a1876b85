package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.PeerContact;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that cannot become members as they are, and what whoever asks for them is told. */
@Tag("long")
@Tag("extended")
class RefusedMembersIT extends ProcessStory {

  @BeforeEach
  void begin() throws IOException {
    describe("n1", "n2", "n3");
    startAll();
  }

  private static String[] with(String[] arguments, String option, String value) {
    String[] changed = arguments.clone();
    for (int i = 0; i < changed.length; i += 2) {
      changed[i + 1] = changed[i].equals(option) ? value : changed[i + 1];
    }
    return changed;
  }

  @Test
  void a_mistyped_id_and_a_wrong_address_are_named() throws IOException {
    describeNewcomer("n5");
    startWaiting("n5");
    JsonObject mistyped = new JsonObject().put("remove", "n33");
    assertThat(askForMembers("n1", mistyped).text()).contains("the group has no member n33");
    Answer replaced = askForMembers("n1", mistyped.put("add", "n5=" + newcomers.get("n5")));
    assertThat(replaced.status()).isEqualTo(409);
    assertThat(replaced.text()).contains("cannot remove n33");

    Answer refused =
        askForMembers(
            "n1",
            new JsonObject().put("add", "n4=" + newcomers.get("n5")).put("silenceLimitMs", 3_000));

    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.text())
        .contains(
            "n4 did not answer at " + newcomers.get("n5"),
            "'n5'",
            "start it, or correct its address; the membership is unchanged");
  }

  @Test
  void data_of_another_group_is_refused_and_left_alone() throws Exception {
    describeNewcomer("n4");
    String[] joining = arguments.get("n4");
    arguments.put("n4", with(joining, "--members", "n4=" + newcomers.get("n4")));
    start("n4");
    running.get("n4").awaitHealthy();
    served(() -> running.get("n4").http().put("/kv/a", "of another group"));
    running.get("n4").terminate();
    arguments.put("n4", joining);
    start("n4");
    running.get("n4").awaitHealthy();

    Answer refused = askForMembers("n1", new JsonObject().put("add", "n4=" + newcomers.get("n4")));
    assertThat(refused.text())
        .contains(
            "n4 has data of another group of this name (identity "
                + status("n4").getGroupIdentity()
                + "): move its directory away and keep it");
    assertThat(served(() -> running.get("n4").http().get("/kv/a")).text())
        .isEqualTo("of another group");
  }

  @Test
  void a_second_process_with_a_members_id_is_named_and_hinders_nothing() throws IOException {
    String doubled = "n3";
    describeNewcomer("n4");
    String[] second = with(arguments.get("n4"), "--id", doubled);
    running.put("second " + doubled, ChildProcess.start(directory, httpPorts.get("n4"), second));

    String text =
        Await.value(
            "the ignored process",
            () ->
                status("n1").getContacts().stream()
                    .map(PeerContact::getIgnoredCaller)
                    .filter(Objects::nonNull)
                    .findAny()
                    .orElse(null));

    assertThat(text).contains("as 'n3' is ignored", "raftctl members move n3");
    assertThat(status("n1").getAlarms()).isEmpty();
    JsonObject plan = new JsonObject().put("remove", "n2");
    assertThat(askForMembers("n1", "?dryRun=true", plan).text()).contains("Voters: 3");
  }
}
