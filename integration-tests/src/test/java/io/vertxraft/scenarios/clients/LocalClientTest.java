package io.vertxraft.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.WatchUpdate;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LocalClientTest {
  private final ApplicationGroup group = new ApplicationGroup();

  private String state(RaftClient client) {
    return group.await(client.read(Consistency.LINEARIZABLE, Buffer.buffer())).toString();
  }

  @Test
  void eachCallWaitsForALeaderUntilItsOwnDeadline() {
    group.start("n1", new Topics(1_000));
    RaftClient client = group.node("n1").client(new SessionOptions().setApplyTimeoutMs(3_000));
    Future<Buffer> patient =
        client.apply(Buffer.buffer("a"), new ApplyOptions().setTimeoutMs(60_000));
    long since = group.world.loop().nowNanos();
    Throwable hasty =
        group.failure(client.apply(Buffer.buffer("b"), new ApplyOptions().setTimeoutMs(500)));
    assertThat(hasty).isInstanceOf(Rejected.class);
    assertThat(TimeUnit.NANOSECONDS.toMillis(group.world.loop().nowNanos() - since))
        .isBetween(450L, 600L);
    group.run(10_000);
    group.start("n2", new Topics(1_000));
    group.start("n3", new Topics(1_000));
    group.await(patient);
    assertThat(state(client)).isEqualTo("a");
  }

  @Test
  void keepsTheOrderWhileItsSessionOpensAndAppliesOnceAcrossAFailover() {
    group.startAll(id -> new Topics(1_000));
    RaftClient client = group.node("n1").client(new SessionOptions());
    List<String> sent = new ArrayList<>();
    List<Future<Buffer>> replies = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      sent.add("a" + i);
      replies.add(client.apply(Buffer.buffer("a" + i)));
      group.world.loop().runFor(300_000);
    }
    group.await(Future.all(replies));
    assertThat(state(client)).isEqualTo(String.join(",", sent));

    client = group.node("n2").client(new SessionOptions());
    for (int i = 0; i < 20; i++) {
      sent.add("b" + i);
      replies.add(client.apply(Buffer.buffer("b" + i)));
      group.run(1);
    }
    group.crash("n1");
    group.await(Future.all(replies));
    assertThat(state(client).split(",")).containsExactlyInAnyOrderElementsOf(sent);
  }

  @Test
  void replacesAnEndedSessionEvenAtItsLimit() {
    group.startAll(id -> new Topics(1_000));
    RaftClient client = group.node("n1").client(new SessionOptions().setInFlightMax(2));
    group.await(client.apply(Buffer.buffer("a")));
    for (long id = group.status("n1").getAppliedIndex(); id > 0; id--) {
      group.await(group.node("n1").serve(ClientRequest.closeSession(id, 0)));
    }
    group.await(Future.all(client.apply(Buffer.buffer("b")), client.apply(Buffer.buffer("c"))));
    assertThat(state(client)).isEqualTo("a,b,c");
  }

  @Test
  void isClosedWithItsNode() {
    group.startAll(id -> new Topics(1_000));
    RaftClient client = group.node("n2").client(new SessionOptions());
    List<WatchUpdate> updates = new ArrayList<>();
    boolean[] ended = {false};
    client.watch(Buffer.buffer(), 1).endHandler(v -> ended[0] = true).handler(updates::add);
    group.await(client.apply(Buffer.buffer("a")));
    group.until(() -> updates.stream().anyMatch(WatchUpdate::isEvent));
    group.await(group.node("n2").close());
    group.until(() -> ended[0]);
    for (RaftClient late : List.of(client, group.node("n2").client(new SessionOptions()))) {
      assertThat(group.failure(late.apply(Buffer.buffer("b")))).hasMessage("n2 is closed");
      group.await(late.close());
    }
  }

  @Test
  void aFullSessionTableFailsTheCallWithoutRetries() {
    group.options.getSessions().setCountMax(1);
    group.startAll(id -> new Topics(1_000));
    RaftSession other = group.await(group.node("n1").session());
    RaftClient client = group.node("n2").client(new SessionOptions());
    Future<Buffer> reply = client.apply(Buffer.buffer("a"));
    group.run(200);
    assertThat(reply.cause())
        .isInstanceOfSatisfying(
            Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.SESSIONS_FULL));

    group.await(other.close());
    group.await(client.apply(Buffer.buffer("a")));
  }
}
