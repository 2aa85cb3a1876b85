package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.protocol.IndexGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of three machines are lost for ever, and an operator goes on with what is left. */
@Tag("long")
class LostMajorityIT extends ProcessStory {
  private static final int KEYS = 200;

  private Done force(String id, String... more) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("storage", "force-members", data(id)));
    arguments.addAll(List.of(more));
    return raftctl(arguments.toArray(String[]::new));
  }

  private void write(String id, int from) throws IOException {
    for (int key = from; key < from + KEYS; key++) {
      String path = "/kv/key-" + key;
      assertThat(served(() -> running.get(id).http().put(path, path)).status()).isEqualTo(200);
    }
  }

  private void holds(String id, int keys) throws IOException {
    for (int key = 0; key < keys; key++) {
      String path = "/kv/key-" + key;
      assertThat(served(() -> running.get(id).http().get(path)).text()).isEqualTo(path);
    }
  }

  private void add(String id) throws Exception {
    start(id);
    String member = id + "=127.0.0.1:" + peerPort(id);
    Done added =
        raftctl(
            "members",
            "add",
            member,
            "--url",
            String.format(Locale.ROOT, "http://127.0.0.1:%d/raft", httpPorts.get("n1")));
    assertThat(added.code()).as(added.text()).isZero();
  }

  @Test
  void a_survivor_continues_alone_and_a_member_that_returns_with_old_data_is_refused()
      throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    write("n1", 0);
    // What was read here is here.
    holds("n1", KEYS);
    Done inUse = force("n1");
    assertThat(inUse.code()).isEqualTo(2);
    assertThat(inUse.text()).contains("is in use");

    for (String id : List.of("n1", "n2", "n3")) {
      running.remove(id).kill();
    }
    Path lost = Path.of(data("n2"));
    Files.move(lost, directory.resolve("machine-2"));
    Path old = directory.resolve("machine-3");
    Files.move(Path.of(data("n3")), old);

    Done asked = force("n1", "--json");
    assertThat(asked.code()).as(asked.text()).isZero();
    JsonObject seen = new JsonObject(asked.text());
    assertThat(seen.getLong("lastIndex")).isGreaterThan(KEYS);
    Done wrong = force("n1", "--confirm", "yes");
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.text()).contains(seen.getString("sentence"));
    Done forced = force("n1", "--confirm", seen.getString("sentence"));
    assertThat(forced.code()).as(forced.text()).isZero();
    assertThat(forced.text())
        .contains("n1 is now the only member", "epoch 1", "request no bootstrap");

    start("n1");
    running.get("n1").awaitHealthy();
    holds("n1", KEYS);
    assertThat(status("n1").getCommitIndex()).isGreaterThan(IndexGap.INDEXES_MIN);
    add("n2");
    add("n3");
    write("n2", KEYS);
    assertThat(status("n1").getMembers().stream().map(Member::getNodeId))
        .containsExactly("n1", "n2", "n3");
    holds("n3", 2 * KEYS);

    running.remove("n3").kill();
    Files.move(Path.of(data("n3")), directory.resolve("machine-3-anew"));
    Files.move(old, Path.of(data("n3")));
    start("n3");
    // On a busy machine it may have started before it hears that; then it has failed, and says so.
    running
        .get("n3")
        .awaitOutput(
            "this group was re-created from the data of n1 (epoch 1); it may hold the only copy");
    running.remove("n3").kill();
    running.get("n2").awaitHealthy();
    write("n2", 0);
  }
}
