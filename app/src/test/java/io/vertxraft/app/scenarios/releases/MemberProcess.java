package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.scenarios.releases.ProcessGroup.Form;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.LineProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Controls one {@link MemberMain}. All calls block. */
final class MemberProcess implements AutoCloseable {
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final LineProcess lines;

  MemberProcess(Launcher launcher, Path log) throws IOException {
    lines = LineProcess.start(launcher, log, answers::add);
    lines.onEnd(() -> answers.add("the process has ended"));
  }

  void deploy(Form form, ServiceRelease release, RaftAppOptions options) throws Exception {
    String command = form == Form.PLAIN ? "deploy " : "host ";
    JsonObject answer = ask(command + release.name() + " " + options.toJson().encode());
    assertThat(answer.getString("failure")).as(this::log).isNull();
  }

  void createHostedGroup() {
    Await.value("the creation", () -> ask("create"), answer -> !answer.containsKey("failure"));
  }

  /** Waits until the process has a member, which a host starts in the background. */
  void awaitMember() {
    Await.until("the member", () -> ask("exists").getBoolean("result"));
  }

  /** Returns the status, and fails if the member has stopped. */
  RaftStatus status() throws InterruptedException {
    RaftStatus status = new RaftStatus(ask("status").getJsonObject("result"));
    assertThat(status.getState())
        .as(this::log)
        .isIn(NodeState.STARTING, NodeState.WAITING, NodeState.RUNNING);
    return status;
  }

  /** Tries once to transfer this member's leadership. */
  void transferTo(String nodeId) throws InterruptedException {
    ask("transfer " + nodeId);
  }

  /** Tries once to save a snapshot, and returns the index of the newest one. */
  long snapshot() throws InterruptedException {
    ask("snapshot");
    return status().getSnapshots().getLastIndex();
  }

  /** Runs a replica check; the result is empty if the check could not be appended. */
  List<ReplicaResult> checkReplicas() throws InterruptedException {
    return ask("check").getJsonArray("result", new JsonArray()).stream()
        .map(result -> new ReplicaResult((JsonObject) result))
        .toList();
  }

  /** Stops the member gracefully. */
  void stop() throws IOException, InterruptedException {
    lines.closeInput();
    assertThat(lines.process().awaitExit(Await.TIMEOUT)).as(this::log).isZero();
  }

  /** Sends SIGKILL, and waits until the process has ended. */
  @Override
  public void close() {
    lines.process().close();
  }

  private JsonObject ask(String command) throws InterruptedException {
    lines.send(command);
    String answer = answers.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    assertThat(answer).as(this::log).startsWith("{");
    return new JsonObject(answer);
  }

  private String log() {
    try {
      return lines.process().output();
    } catch (IOException e) {
      return e.toString();
    }
  }
}
