package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members with storage and transport of their own in one process. */
class KvClusterTest {

  @TempDir Path directory;

  private final Map<String, KvServer> running = new TreeMap<>();
  private final List<Member> members = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    for (String id : List.of("n1", "n2", "n3")) {
      members.add(new Member(id, "127.0.0.1", FreePorts.next()));
    }
    for (Member member : members) {
      start(member.getNodeId());
    }
  }

  @AfterEach
  void stop() {
    // A closing member may wait for an election timeout.
    setElectionTimeoutMs(RaftOptions.DEFAULT_ELECTION_TIMEOUT_MS);
    List.copyOf(running.keySet()).forEach(this::stop);
  }

  @Test
  void every_member_reads_a_write_that_one_has_acknowledged() throws IOException {
    awaitLastingLeader();
    int written = 0;
    for (KvServer server : running.values()) {
      Answer put = http(server).put("/kv/key%2F" + written, "value " + written);
      assertThat(put.status()).as(put.text()).isEqualTo(200);
      written++;
    }

    for (KvServer server : running.values()) {
      for (int i = 0; i < written; i++) {
        assertThat(http(server).get("/kv/key%2F" + i).text()).isEqualTo("value " + i);
      }
      JsonArray keys = http(server).get("/kv?prefix=key/").json().getJsonArray("keys");
      assertThat(keys).hasSize(3);
    }
  }

  @Test
  void reads_of_every_kind_leave_the_log_as_it_is() throws IOException {
    String leader = awaitLastingLeader();
    assertThat(anyHttp().put("/kv/a", "x").status()).isEqualTo(200);
    long last = running.get(leader).node().status().await().getLastIndex();

    for (KvServer server : running.values()) {
      for (String consistency : List.of("linearizable", "lease", "bounded:60000")) {
        Answer read = http(server).get("/kv/a?consistency=" + consistency);
        assertThat(read.text()).as(consistency).isEqualTo("x");
        assertThat(http(server).get("/kv?consistency=" + consistency).status()).isEqualTo(200);
      }
      assertThat(http(server).get("/kv/a?consistency=local").text()).isEqualTo("x");
    }

    // A member that started after the bootstrap is bound by a configuration entry of its own.
    RaftStatus after = running.get(leader).node().status().await();
    assertThat(after.getLastIndex()).isEqualTo(Math.max(last, after.getMembersIndex()));
  }

  @Test
  void a_precondition_is_decided_once_for_all_members() throws IOException {
    awaitLastingLeader();
    int winners = 0;
    for (KvServer server : running.values()) {
      Answer answer = http(server).put("/kv/lock", server.node().nodeId(), "If-None-Match", "*");
      assertThat(answer.status()).isIn(200, 412);
      winners += answer.status() == 200 ? 1 : 0;
    }

    assertThat(winners).isEqualTo(1);
  }

  @Test
  void a_longest_value_travels_through_a_follower_and_back() throws IOException {
    awaitLastingLeader();
    byte[] value = new byte[KvServerOptions.DEFAULT_VALUE_BYTES_MAX];
    new java.util.Random(5).nextBytes(value);

    for (KvServer server : running.values()) {
      assertThat(http(server).call("PUT", "/kv/longest", value).status()).isEqualTo(200);
      assertThat(http(server).get("/kv/longest").bytes()).isEqualTo(value);
    }
  }

  @Test
  void the_group_survives_its_leader_and_takes_it_back() throws IOException {
    String leader = awaitLeader();
    assertThat(ProcessStory.served(() -> anyHttp().put("/kv/a", "before")).status()).isEqualTo(200);

    stop(leader);
    awaitLeader();
    assertThat(ProcessStory.served(() -> anyHttp().put("/kv/b", "without")).status())
        .isEqualTo(200);
    start(leader);
    awaitLeader();

    Http returned = http(running.get(leader));
    awaitHealthy(returned);
    assertThat(ProcessStory.served(() -> returned.get("/kv/a")).text()).isEqualTo("before");
    assertThat(ProcessStory.served(() -> returned.get("/kv/b")).text()).isEqualTo("without");
  }

  @Test
  void a_member_without_a_quorum_reports_the_unavailable_operations() throws IOException {
    awaitLeader();
    stop("n2");
    stop("n3");
    Http alone = http(running.get("n1"));

    // At first it may still believe to have a leader: then the outcome is unknown.
    Answer refused = alone.put("/kv/a", "x");
    for (int attempt = 0; attempt < 20 && refused.status() != 503; attempt++) {
      assertThat(refused.status()).isEqualTo(504);
      assertThat(refused.json().getString("outcome")).isEqualTo("unknown");
      refused = alone.put("/kv/a", "x");
    }

    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.json().getString("outcome")).isEqualTo("rejected");
    assertThat(refused.header("retry-after")).isEqualTo("1");
    Await.until("the failed readiness", () -> alone.get("/health").status() == 503);
    assertThat(alone.get("/raft/api/v1/state").status()).isEqualTo(200);
  }

  @Test
  void a_directory_serves_one_member_only() {
    stop("n2");
    Path directoryOfFirst = directory.resolve("n1");

    assertThatThrownBy(() -> KvServer.create(options("n2", directoryOfFirst)).start().await())
        .hasMessageContaining(directoryOfFirst.toString());
  }

  @Test
  void a_data_directory_that_is_a_file_is_named() throws IOException {
    stop("n3");
    Path file = Files.writeString(directory.resolve("file"), "x");

    assertThatThrownBy(() -> KvServer.create(options("n3", file)).start().await())
        .hasMessageContaining(file.toString());
  }

  // --- helpers ----------------------------------------------------------------------------------

  private void start(String id) {
    running.put(id, KvServer.create(options(id, directory.resolve(id))).start().await());
  }

  private void stop(String id) {
    running.remove(id).stop().await();
  }

  private KvServerOptions options(String id, Path data) {
    RaftOptions raft =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(id)
            .setMembers(members)
            .setApplyTimeoutMs(30_000);
    return KvServerOptions.of(raft, data, "127.0.0.1", 0);
  }

  private static Http http(KvServer server) {
    return new Http(server.httpPort());
  }

  private Http anyHttp() {
    return http(running.values().iterator().next());
  }

  /** A member that comes back refuses reads until it has applied again what its log holds. */
  private static void awaitHealthy(Http member) throws IOException {
    Await.response(
        "a healthy member", () -> member.get("/health").status(), status -> status == 200);
  }

  /** Waits until every running member knows the same leader that serves. */
  private String awaitLeader() throws IOException {
    return Await.value(
        "a leader that all members know",
        () -> {
          String leader = null;
          boolean agreed = true;
          for (KvServer server : running.values()) {
            String known = server.node().status().await().getLeaderId();
            agreed &= known != null && running.containsKey(known);
            agreed &= leader == null || leader.equals(known);
            leader = known;
          }
          return agreed && http(running.get(leader)).get("/kv/absent").status() == 404
              ? leader
              : null;
        });
  }

  /**
   * Waits for a leader, and then raises the election timeout so that a pause does not depose it.
   */
  private String awaitLastingLeader() throws IOException {
    awaitLeader();
    setElectionTimeoutMs(30_000);
    return awaitLeader();
  }

  private void setElectionTimeoutMs(long ms) {
    for (KvServer server : running.values()) {
      server.node().reconfigure(JsonObject.of("electionTimeoutMs", ms)).await();
    }
  }
}
