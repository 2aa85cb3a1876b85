package io.vertxraft.app.scenarios.transactional;

import static io.vertxraft.app.scenarios.transactional.Vouchers.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.StateMachine;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.transactional.Vouchers.Codes;
import io.vertxraft.app.scenarios.transactional.Vouchers.Expired;
import io.vertxraft.app.scenarios.transactional.Vouchers.Issue;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transactional {@link RaftApp} with a witness, the console and RxJava. */
@Tag("integration")
class TransactionalMemberTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static RaftAppOptions options(String nodeId, List<Member> members) {
    RaftAppOptions options = new RaftAppOptions();
    options
        .getRaft()
        .setNodeId(nodeId)
        .setMembers(members)
        .setBootstrap(Bootstrap.AUTO)
        .setElectionTimeoutMs(300)
        .setHeartbeatIntervalMs(30);
    options.getClient().setRetryDelayMaxMs(100).setAttemptTimeoutMs(1_000);
    return options;
  }

  private RaftApp<?> deploy(RaftAppOptions options) {
    RaftApp<?> app =
        new RaftApp<>(Vouchers.MODEL, options, new MemoryStorage(), network.transport());
    vertx.deployVerticle(app).await();
    return app;
  }

  private static RaftAppOptions alone() {
    return options("a", List.of(new Member("a", "localhost", 1)));
  }

  @Test
  void aWitnessPassesEffectsToTheDataMemberThatHasMissedThem() {
    List<Member> members =
        List.of(
            new Member("a", "localhost", 1),
            new Member("b", "localhost", 2),
            new Member("w", "localhost", 3).asWitness());
    RaftNode witness =
        RaftNode.create(
            vertx,
            options("w", members).getRaft(),
            StateMachine.witness(),
            new MemoryStorage(),
            network.transport());
    witness.start().await();
    RaftApp<?> a = deploy(options("a", members));
    RaftApp<?> b = deploy(options("b", members));
    String first = b.apply(new Issue(HOUR_MS)).await();
    long index = b.node().status().await().getCommitIndex();
    Await.until("the witness's log", () -> witness.status().await().getCommitIndex() >= index);

    network.isolate("b");
    String missed = a.apply(new Issue(HOUR_MS)).await();
    network.heal();
    network.isolate("a");
    String last = b.apply(new Issue(HOUR_MS)).await();

    assertThat(b.read(new Codes()).await()).containsExactlyInAnyOrder(first, missed, last);
  }

  @Test
  void rxJavaWritesReadsAndReceivesEvents() {
    RxAppClient client = RxAppClient.of(deploy(alone()));

    String kept = client.rxApply(new Issue(HOUR_MS)).blockingGet();
    String brief = client.rxApply(new Issue(1)).blockingGet();

    assertThat(client.rxEvents(Expired.class, 0).blockingFirst().value())
        .isEqualTo(new Expired(brief));
    assertThat(client.rxRead(new Codes()).blockingGet()).containsExactly(kept);
  }

  @Test
  void theConsoleShowsEffectsAsPayloads() throws Exception {
    RaftApp<?> app =
        deploy(alone().setConsole(new AppConsoleOptions().setPort(0).setShowPayloads(true)));
    String code = app.apply(new Issue(HOUR_MS)).await();

    HttpRequest request =
        HttpRequest.newBuilder(URI.create(app.consoleUrl() + "api/v1/log?from=1")).build();
    String log =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();

    assertThat(log)
        .contains("{\"issue\":[{\"put\":\"revisions[" + code + "]\"")
        .contains("\"expire\":{\"code\":\"" + code + "\"}");
  }
}
