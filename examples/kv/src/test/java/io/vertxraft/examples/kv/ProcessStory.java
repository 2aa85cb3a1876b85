package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Members of one group as processes of their own, all killed in the end. */
abstract class ProcessStory {

  @TempDir Path directory;

  final Map<String, ChildProcess> running = new ConcurrentHashMap<>();
  final Map<String, String[]> arguments = new LinkedHashMap<>();

  /** Variables that each member finds in its environment, if it is to find any. */
  final Map<String, Map<String, String>> environments = new LinkedHashMap<>();

  final Map<String, Integer> httpPorts = new LinkedHashMap<>();

  /** Where nodes listen that the founders' list does not have. */
  final Map<String, String> newcomers = new LinkedHashMap<>();

  /**
   * Takes effect in {@link #describe}. Short by default, because some tests wait for it to pass.
   */
  long applyTimeoutMs = 3_000;

  @AfterEach
  void killAll() {
    running.values().forEach(ChildProcess::kill);
  }

  final void describe(String... ids) throws IOException {
    List<String> members = new ArrayList<>();
    for (String id : ids) {
      members.add(id + "=127.0.0.1:" + FreePorts.next());
    }
    for (String id : ids) {
      int httpPort = FreePorts.next();
      httpPorts.put(id, httpPort);
      arguments.put(
          id,
          new String[] {
            "--id",
            id,
            "--members",
            String.join(",", members),
            "--http",
            "127.0.0.1:" + httpPort,
            "--data",
            data(id),
            "--apply-timeout-ms",
            Long.toString(applyTimeoutMs),
            "--bootstrap",
            "auto"
          });
    }
  }

  /** Gives every member that is described further arguments. */
  final void addArguments(String... more) {
    addArguments(List.copyOf(arguments.keySet()), more);
  }

  final void addArguments(List<String> ids, String... more) {
    for (String id : ids) {
      arguments.put(
          id, Stream.concat(Stream.of(arguments.get(id)), Stream.of(more)).toArray(String[]::new));
    }
  }

  /** What a command has printed, and how it ended. */
  record Done(int code, String text) {}

  static Done raftctl(String... arguments) throws Exception {
    Launcher.Result result =
        Launcher.jar(Path.of(System.getProperty("raftctl.jar")), Launcher.LIGHT_JVM)
            .arguments(arguments)
            .run(Await.TIMEOUT);
    return new Done(result.exitCode(), result.output());
  }

  /** A request that may be made again. */
  interface Request {
    Answer make() throws IOException;
  }

  /**
   * The first answer of a group that serves. While it has no leader it says so, and what was under
   * way when the last one went has an unknown outcome.
   */
  static Answer served(Request request) throws IOException {
    return Await.response(
        "an answer of a group that serves",
        request::make,
        answer -> !Set.of(503, 504).contains(answer.status()));
  }

  /** Returns a status that reflects everything the member did before this call. */
  final RaftStatus status(String id) throws IOException {
    long askedMs = System.currentTimeMillis();
    return Await.response(
        "a new status of " + id, () -> sampledStatus(id), status -> status.getTimeMs() > askedMs);
  }

  /** Returns the console's last sample, which may predate earlier responses. For polling. */
  final RaftStatus sampledStatus(String id) {
    return new RaftStatus(
        Await.value("the status of " + id, () -> state(running.get(id)).getJsonObject("status")));
  }

  private static JsonObject state(ChildProcess process) throws IOException {
    return process.http().get("/raft/api/v1/state").json();
  }

  /** Describes a node that the founders' list does not have. */
  final void describeNewcomer(String id) throws IOException {
    describeNewcomer(id, "127.0.0.1:" + FreePorts.next());
  }

  final void describeNewcomer(String id, String address) throws IOException {
    String[] founder = arguments.get("n1").clone();
    int httpPort = FreePorts.next();
    httpPorts.put(id, httpPort);
    newcomers.put(id, address);
    founder[1] = id;
    founder[5] = "127.0.0.1:" + httpPort;
    founder[7] = data(id);
    String[] all = new String[founder.length + 2];
    System.arraycopy(founder, 0, all, 0, founder.length);
    all[founder.length] = "--address";
    all[founder.length + 1] = address;
    arguments.put(id, all);
  }

  /** A node that belongs to no group serves nobody, but says so. */
  final void startWaiting(String id) throws IOException {
    start(id);
    running
        .get(id)
        .await(
            "the state WAITING",
            () -> {
              JsonObject status = state(running.get(id)).getJsonObject("status");
              return status != null && new RaftStatus(status).getState() == NodeState.WAITING;
            });
  }

  /** The console's picture may be a moment old. */
  final void awaitMembers(String at, List<String> ids) throws IOException {
    Await.response(
        "the members " + ids,
        () -> sampledStatus(at).getMembers().stream().map(Member::getNodeId).toList(),
        ids::equals);
  }

  /** Asks for a change of members; the answer comes when it is done, or refused. */
  final Answer askForMembers(String at, JsonObject change) throws IOException {
    return askForMembers(at, "", change);
  }

  /** The same with a query, such as {@code ?dryRun=true}. */
  final Answer askForMembers(String at, String query, JsonObject change) throws IOException {
    return running
        .get(at)
        .http()
        .call(
            "POST",
            "/raft/api/v1/actions/members" + query,
            change.toBuffer().getBytes(),
            "X-Raft-Console",
            "1",
            "Content-Type",
            "application/json");
  }

  final JsonObject change(String at, JsonObject change) throws IOException {
    Answer answer = askForMembers(at, change);
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return answer.json();
  }

  final String data(String id) {
    return directory.resolve("data-" + id).toString();
  }

  final int peerPort(String id) {
    for (String text : arguments.get(id)[3].split(",", -1)) {
      Member member = Member.parse(text);
      if (member.getNodeId().equals(id)) {
        return member.getPort();
      }
    }
    throw new IllegalArgumentException(id + " is no member");
  }

  final void start(String id) throws IOException {
    running.put(
        id,
        ChildProcess.start(
            directory,
            httpPorts.get(id),
            environments.getOrDefault(id, Map.of()),
            arguments.get(id)));
  }

  final void startAll() throws IOException {
    for (String id : arguments.keySet()) {
      start(id);
    }
    for (ChildProcess process : running.values()) {
      process.awaitHealthy();
    }
  }

  /** Who leads, once all members that run say the same. */
  final String leader() throws IOException {
    return Await.value(
        "a leader that all members know",
        () -> {
          for (ChildProcess process : running.values()) {
            String leader = state(process).getString("leaderId");
            if (leader != null && allSayThatItLeads(leader)) {
              return leader;
            }
          }
          return null;
        });
  }

  /** What a member tells may be a moment old, and of a time when another one led, or nobody. */
  private boolean allSayThatItLeads(String leader) {
    for (String id : running.keySet()) {
      if (!leader.equals(sampledStatus(id).getLeaderId())) {
        return false;
      }
    }
    return running.containsKey(leader) && sampledStatus(leader).getRole() == RaftRole.LEADER;
  }
}
