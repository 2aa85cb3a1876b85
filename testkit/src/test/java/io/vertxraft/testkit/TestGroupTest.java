package io.vertxraft.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class TestGroupTest {
  private static final long PAUSE_MS = 1_000;

  private final Vertx vertx = Vertx.vertx();
  private final TestGroup group = new TestGroup(vertx, 3, () -> StateMachine.of(Command::payload));
  private final Map<String, RaftNode> nodes = new TreeMap<>();
  private final Map<String, Context> contexts = new TreeMap<>();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void a_paused_leader_keeps_its_term_and_an_isolated_or_closed_one_is_replaced() {
    List.of("n1", "n2", "n3").forEach(this::startOnItsOwnEventLoop);
    RaftStatus first = leaderAfter(0);
    RaftNode paused = nodes.get(first.getNodeId());

    pause(contexts.get(first.getNodeId()));

    paused.apply(Buffer.buffer("x")).await();
    RaftStatus resumed = paused.status().await();
    assertThat(resumed.getLeaderId()).isEqualTo(first.getNodeId());
    assertThat(resumed.getTerm()).isEqualTo(first.getTerm());

    group.network().isolate(first.getNodeId());
    RaftStatus second = leaderAfter(first.getTerm());
    group.network().heal();
    nodes.remove(second.getNodeId()).close().await();
    leaderAfter(second.getTerm());
  }

  private void startOnItsOwnEventLoop(String nodeId) {
    Context context = Contexts.newEventLoop(vertx);
    Promise<RaftNode> started = Promise.promise();
    context.runOnContext(ignored -> group.start(nodeId).onComplete(started));
    contexts.put(nodeId, context);
    nodes.put(nodeId, started.future().await());
  }

  private RaftStatus leaderAfter(long term) {
    return Await.value(
        "a leader after term " + term,
        () ->
            nodes.values().stream()
                .map(node -> node.status().await())
                .filter(status -> status.isLeaderReady() && status.getTerm() > term)
                .findAny()
                .orElse(null));
  }

  private static void pause(Context context) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    context.runOnContext(
        ignored -> over.completeOnTimeout(null, PAUSE_MS, TimeUnit.MILLISECONDS).join());
    Await.result(over);
  }
}
