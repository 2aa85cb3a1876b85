package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientReply.Outcome;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Calls to a group from hosts with and without a replica of it. */
class HostRoutingTest {
  private static final long MS = 1_000_000;
  private static final Buffer QUERY = Buffer.buffer("?");

  private final SimHosts hosts =
      new SimHosts(1, 5, new RaftHostOptions().setBalanceLeaders(false)).startAll();

  private long count(String groupId) {
    return hosts.read("n4", groupId, Consistency.LINEARIZABLE).count();
  }

  private Rejected rejection(Future<?> call) {
    Throwable failure = hosts.failureOf(call);
    assertThat(failure).isInstanceOf(Rejected.class);
    return (Rejected) failure;
  }

  private Future<Buffer> apply(String nodeId, String groupId) {
    return hosts.api(nodeId).group(groupId).apply(hosts.nextCommand());
  }

  /** Serves a command without a session, which only the relay protects from duplicates. */
  private Future<ClientReply> serve(String nodeId, String groupId) {
    return hosts
        .api(nodeId)
        .serve(groupId, ClientRequest.commands(false, 0, 0, 0, 2_000, hosts.nextCommand()));
  }

  private long lastIndex() {
    return hosts.leader("g").core().log().lastIndex();
  }

  @Test
  void aLocalCommandIsOneEntryAndIsNotRelayed() {
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    List<HostTraffic.Sent> routed = new ArrayList<>();
    hosts
        .traffic()
        .drop(sent -> (sent.mentions("locate") || sent.mentions("COMMAND")) && !routed.add(sent));
    long before = lastIndex();

    List.of("n1", "n2", "n3").forEach(nodeId -> hosts.write(nodeId, "g"));
    assertThat(lastIndex()).isEqualTo(before + 3);
    assertThat(routed).isEmpty();

    assertThat(hosts.write("n5", "g").count()).isEqualTo(5);
    assertThat(routed).isNotEmpty();
  }

  @Test
  void eachCallCountsOnOneHostWhereverItEnters() {
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(serve("n1", "g"));
    List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5");
    Supplier<List<HostStatus.Traffic>> traffic =
        () -> nodes.stream().map(id -> hosts.await(hosts.api(id).status()).traffic()).toList();

    nodes.forEach(id -> hosts.await(serve(id, "g")));
    nodes.forEach(id -> hosts.read(id, "g", Consistency.LINEARIZABLE));

    assertThat(traffic.get().stream().mapToLong(HostStatus.Traffic::writes).sum()).isEqualTo(6);
    assertThat(traffic.get().stream().mapToLong(HostStatus.Traffic::reads).sum()).isEqualTo(5);
    assertThat(traffic.get()).anyMatch(one -> one.commitP99Micros() > 0);
    hosts.run(30_000);
    assertThat(traffic.get()).allMatch(one -> one.commitP99Micros() == -1);
  }

  @Test
  void commandsContinueWhileReplicasStopMoveAndDie() {
    hosts.create("g", "n1", "n2", "n3");
    List<Future<Buffer>> calls = new ArrayList<>();
    Consumer<Future<?>> load =
        event -> {
          for (int i = 0; i < 100 || !event.isComplete(); i++) {
            calls.add(apply("n5", "g"));
            hosts.run(5);
          }
          hosts.await(event);
          hosts.await(Future.all(calls));
        };

    load.accept(hosts.api("n1").stopReplica("g"));
    assertThat(hosts.write("n1", "g").count()).isEqualTo(calls.size() + 1);
    load.accept(hosts.api("n1").startReplica("g"));
    load.accept(hosts.api("n5").moveReplica("g", hosts.leader("g").nodeId(), "n4"));
    calls.add(apply("n5", "g"));
    SimHost leader = hosts.leader("g").host();
    leader.crash();
    load.accept(Future.succeededFuture());

    assertThat(hosts.read("n5", "g", Consistency.LINEARIZABLE).count()).isEqualTo(calls.size() + 1);
    assertThat(calls)
        .extracting(call -> Tally.Reply.of(call.result()).count())
        .doesNotHaveDuplicates();
  }

  @Test
  void aStreamKeepsItsOrderWhileTheOnlyReplicaMovesThroughItsHost() {
    hosts.create("g", "n1");
    hosts.network().eachLink(link -> link.ordered(true));
    List<Long> counts = new ArrayList<>();
    CommandStream stream =
        hosts
            .api("n2")
            .group("g")
            .commandStream()
            .handler(r -> counts.add(Tally.Reply.of(r).count()));
    Future<Void> moves =
        hosts
            .api("n5")
            .moveReplica("g", "n1", "n2")
            .compose(moved -> hosts.api("n5").moveReplica("g", "n2", "n3"));
    int written = 0;
    while (!moves.isComplete() || written < 50) {
      stream.write(hosts.nextCommand());
      written++;
      hosts.run(3);
    }
    hosts.await(moves);
    hosts.await(stream.end());

    assertThat(counts).hasSize(written).isSorted().doesNotHaveDuplicates();
    assertThat(count("g")).isEqualTo(written);
  }

  @Test
  void duplicatedAndLateMessagesApplyNothingTwiceEvenAfterARestart() {
    hosts.create("g", "n1");
    hosts.write("n5", "g");
    hosts.network().link("n5", "n1").duplicateProbability(1).lateReplay(1, 3_000 * MS);

    for (int i = 0; i < 20; i++) {
      assertThat(hosts.await(serve("n5", "g")).outcome()).isEqualTo(Outcome.OK);
    }
    hosts.run(200);
    hosts.host("n1").crash();
    hosts.startAll();
    hosts.run(5_000);

    assertThat(count("g")).isEqualTo(21);
  }

  @Test
  void aLostReplyIsUnknownForACommandAndARejectionForARead() {
    hosts.create("g", "n1");
    hosts.write("n5", "g");
    Runnable heal = hosts.traffic().drop(sent -> sent.to().equals("n5") && sent.mentions("\0\2OK"));

    assertThat(hosts.await(serve("n5", "g")).outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(hosts.failureOf(apply("n5", "g"))).isInstanceOf(Unknown.class);
    assertThat(
            hosts
                .await(hosts.api("n5").serve("g", ClientRequest.read("local", 0, QUERY)))
                .outcome())
        .isEqualTo(Outcome.REJECTED);
    heal.run();
    assertThat(count("g")).isEqualTo(3);
  }

  @Test
  void anUnknownGroupFailsPromptlyAndIsFoundAsSoonAsItExists() {
    hosts.run(500);
    long start = hosts.nowMs();
    assertThat(rejection(apply("n5", "g")).reason()).isEqualTo(Rejected.Reason.GROUP_NOT_FOUND);
    assertThat(hosts.nowMs() - start).isLessThan(100);

    hosts.await(hosts.api("n1").createGroup("g", new GroupOptions().setReplicas("n1")));
    assertThat(hosts.write("n5", "g").count()).isOne();
    assertThat(hosts.await(serve("n5", "no id")).reason()).isEqualTo("GROUP_NOT_FOUND");
  }

  @Test
  void callersOfAnUnknownGroupShareTheirLookups() {
    hosts.run(500);
    int[] queries = {0};
    hosts
        .traffic()
        .drop(sent -> sent.to().equals("n1") && sent.mentions("locate") && queries[0]++ < 0);
    List<Future<ClientReply>> calls = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      calls.add(serve("n5", "g"));
      hosts.run(1);
    }
    hosts.await(Future.all(calls));

    assertThat(calls).extracting(call -> call.result().reason()).containsOnly("GROUP_NOT_FOUND");
    assertThat(queries[0]).isBetween(2, 25);
  }

  @Test
  void aGroupIsNotDeclaredUnknownWhileANodeIsDown() {
    hosts.create("g", "n1");
    hosts.host("n1").kill();

    Rejected failure = rejection(apply("n5", "g"));
    assertThat(failure.reason()).isEqualTo(Rejected.Reason.NOT_LEADER);
    assertThat(failure).hasMessageContaining("n1 did not answer");

    Future<Buffer> waiting = apply("n5", "g");
    hosts.startAll();
    assertThat(Tally.Reply.of(hosts.await(waiting)).count()).isOne();
  }

  @Test
  void aDestroyedGroupFailsEverywhereAndItsIdLeadsToTheNextGroup() {
    hosts.create("g", "n1", "n2", "n3");
    long identity = hosts.write("n4", "g").identity();
    hosts.write("n5", "g");
    RaftSession session =
        hosts.await(
            hosts.api("n5").client(new SessionOptions()).group("g").session(new SessionOptions()));
    hosts.await(hosts.api("n1").destroyGroup("g"));

    for (String nodeId : List.of("n1", "n2", "n3", "n4")) {
      assertThat(rejection(apply(nodeId, "g")).reason()).isEqualTo(Rejected.Reason.GROUP_DESTROYED);
    }

    hosts.require(() -> hosts.replicas("g").isEmpty(), 5_000, "the replicas are deleted");
    hosts.create("g", "n2", "n3", "n4");
    Tally.Reply first = hosts.write("n5", "g");
    assertThat(first.identity()).isNotEqualTo(identity);
    assertThat(first.count()).isOne();
    assertThat(rejection(session.apply(hosts.nextCommand())).reason())
        .isEqualTo(Rejected.Reason.GROUP_DESTROYED);
  }

  @Test
  void anIdleClientLetsItsGroupQuiesce() {
    hosts.create("g", "n1", "n2", "n3");
    RaftClient client = hosts.api("n5").client(new SessionOptions()).group("g");
    hosts.await(client.apply(hosts.nextCommand()));
    // One replica check follows the command, within two of its intervals.
    hosts.run(45_000);
    assertThat(hosts.isQuiescent("g")).isTrue();

    long messages = hosts.traffic().groupMessages("g");
    hosts.run(65_000);
    assertThat(hosts.traffic().groupMessages("g")).isEqualTo(messages);
    assertThat(Tally.Reply.of(hosts.await(client.apply(hosts.nextCommand()))).count()).isEqualTo(2);
  }

  @Test
  void aFeedFollowsItsGroupToAnotherNode() {
    hosts.create("g", "n1");
    List<Buffer> received = new ArrayList<>();
    RaftClient client = hosts.api("n5").client(new SessionOptions()).group("g");
    client.committed(1).handler(command -> received.add(command.payload()));
    List<Buffer> sent = List.of(hosts.nextCommand(), hosts.nextCommand());

    hosts.await(client.apply(sent.get(0)));
    hosts.await(hosts.api("n5").moveReplica("g", "n1", "n2"));
    hosts.await(client.apply(sent.get(1)));

    hosts.require(() -> received.size() >= 2, 10_000, "the feed delivers both commands");
    assertThat(received).isEqualTo(sent);
  }

  @Test
  void closingTheHostEndsItsCalls() {
    hosts.create("g", "n1");
    hosts.write("n5", "g");
    RaftHost host = hosts.api("n5");
    hosts.network().isolate("n5");
    Future<Buffer> pending = apply("n5", "g");
    hosts.run(10);
    hosts.await(host.close());

    assertThat(pending.cause()).isInstanceOf(Unknown.class);
    assertThat(rejection(host.group("g").apply(QUERY)).reason())
        .isEqualTo(Rejected.Reason.SHUTTING_DOWN);
  }
}
