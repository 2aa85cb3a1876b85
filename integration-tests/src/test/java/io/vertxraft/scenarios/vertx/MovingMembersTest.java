package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("a group whose members get other addresses")
class MovingMembersTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, MemoryStorage> disks = new TreeMap<>();
  private final Map<String, Life> lives = new TreeMap<>();

  /** One life of a member. */
  private record Life(RaftNode node, Transport transport) {
    void end() throws Exception {
      get(node.close());
      get(transport.close());
    }
  }

  /** macOS has only 127.0.0.1 until aliases are added with {@code ifconfig lo0 alias}. */
  @BeforeAll
  static void needsMoreLoopbackAddresses() {
    for (String host : List.of("127.0.0.2", "127.0.0.3", "127.0.0.4")) {
      try (Socket probe = new Socket()) {
        probe.bind(new InetSocketAddress(host, 0));
      } catch (IOException e) {
        Assumptions.abort("needs the loopback address " + host);
      }
    }
  }

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
  }

  @Test
  void it_admits_a_member_that_restarts_elsewhere_once_its_move_is_stated() throws Exception {
    List<Member> first = members("127.0.0.1");
    start(first, first, null);
    apply("n1");

    lives.get("n2").end();
    Member moved = new Member("n2", "127.0.0.2", FreePorts.next());
    start(List.of(moved), List.of(first.get(0), moved, first.get(2)), null);
    MembershipChange move = new MembershipChange().move("n2", "127.0.0.2:" + moved.getPort());
    apply("n1");
    get(lives.get("n1").node().changeMembership(move));

    apply("n2");
    for (String witness : List.of("n1", "n3")) {
      awaitAddresses(witness, List.of(first.get(0), moved, first.get(2)));
    }
  }

  @Test
  void the_group_continues_when_all_members_move_and_their_options_have_the_addresses()
      throws Exception {
    List<Member> first = members("127.0.0.1");
    start(first, first, null);
    apply("n1");
    for (Life life : lives.values()) {
      life.end();
    }

    List<Member> moved = members("127.0.0.3");
    start(moved, moved, null);

    apply("n3");
    awaitAddresses("n1", moved);
  }

  @Test
  void it_continues_when_all_of_them_move_at_once_and_only_a_registry_knows_where()
      throws Exception {
    List<Member> first = members("127.0.0.1");
    Map<String, PeerAddress> registry = new ConcurrentHashMap<>();
    PeerResolver resolver = id -> Future.succeededFuture(registry.get(id));
    start(first, first, resolver);
    apply("n1");
    for (Life life : lives.values()) {
      life.end();
    }

    List<Member> moved = members("127.0.0.4");
    for (Member member : moved) {
      registry.put(
          member.getNodeId(),
          new PeerAddress(member.getNodeId(), member.getHost(), member.getPort()));
    }
    start(moved, first, resolver);

    apply("n2");
    awaitAddresses("n3", moved);
  }

  private static List<Member> members(String host) {
    List<Member> members = new ArrayList<>();
    for (String id : List.of("n1", "n2", "n3")) {
      members.add(new Member(id, host, FreePorts.next()));
    }
    return members;
  }

  /** Starts members at their addresses, with the same list and the disks that they had. */
  private void start(List<Member> starting, List<Member> listed, PeerResolver resolver)
      throws Exception {
    List<Future<Void>> started = new ArrayList<>();
    for (Member member : starting) {
      Transport transport = GrpcTransport.create(vertx);
      RaftOptions options =
          new RaftOptions()
              .setBootstrap(Bootstrap.AUTO)
              .setNodeId(member.getNodeId())
              .setAddress(member.getHost() + ":" + member.getPort())
              .setMembers(listed)
              .setPeerResolver(resolver);
      MemoryStorage disk = disks.computeIfAbsent(member.getNodeId(), id -> new MemoryStorage());
      Promise<RaftNode> created = Promise.promise();
      Context context = vertx.getOrCreateContext();
      context.runOnContext(
          v -> created.complete(RaftNode.create(vertx, options, new Counter(), disk, transport)));
      Life life = new Life(get(created.future()), transport);
      lives.put(member.getNodeId(), life);
      started.add(life.node.start());
    }
    get(Future.all(started));
  }

  /** Has a member apply a command, which may have to wait for a leader. */
  private void apply(String member) throws Exception {
    Promise<Buffer> applied = Promise.promise();
    vertx.setPeriodic(
        50,
        id ->
            lives
                .get(member)
                .node
                .apply(Buffer.buffer("x"))
                .onSuccess(
                    reply -> {
                      vertx.cancelTimer(id);
                      applied.tryComplete(reply);
                    }));
    assertThat(get(applied.future()).toString()).isNotEmpty();
  }

  /** Waits until a member knows from the log where all are. */
  private void awaitAddresses(String member, List<Member> expected) throws Exception {
    Await.value(
        "the addresses " + expected,
        () -> get(lives.get(member).node.membership().map(now -> now.getVoters()).otherwiseEmpty()),
        expected::equals);
  }

  /** Answers each command with the number of those applied. */
  private static final class Counter implements StateMachine {
    private long applied;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      List<Buffer> replies = new ArrayList<>();
      batch.forEach(command -> replies.add(Buffer.buffer("" + ++applied)));
      return Future.succeededFuture(replies);
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer("" + applied));
    }
  }
}
