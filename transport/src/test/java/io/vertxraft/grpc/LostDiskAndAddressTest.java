package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.Transport;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group has grown from n1, which is all that the options list. Then n3 is rescheduled. */
@Tag("long")
class LostDiskAndAddressTest {
  private record Running(RaftNode node, InMemoryStorage storage, Transport transport) {}

  private static final class Echo implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer()).toList());
    }
  }

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Member founder = atNewPort("n1");
  private final Map<String, Running> running = new TreeMap<>();

  @AfterEach
  void closeAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
    get(vertx.close());
  }

  private static Member atNewPort(String id) {
    return new Member(id, TestNode.HOST, TestNode.address(id).port());
  }

  private Member start(Member member) {
    RaftOptions options =
        new RaftOptions()
            .setClusterId("c")
            .setGroupId("g")
            .setNodeId(member.getNodeId())
            .setAddress(member.getHost() + ":" + member.getPort())
            .addMember(founder)
            .setBootstrap(member.equals(founder) ? Bootstrap.AUTO : Bootstrap.NEVER)
            .setElectionTimeoutMs(500);
    InMemoryStorage storage = new InMemoryStorage();
    Transport transport = GrpcTransport.create(vertx, new GrpcTransportOptions());
    RaftNode node = RaftNode.create(vertx, options, new Echo(), storage, transport);
    running.put(member.getNodeId(), new Running(node, storage, transport));
    get(node.start());
    return member;
  }

  private Running stop(String id) {
    Running member = running.remove(id);
    get(member.node.close());
    get(member.transport.close());
    get(member.storage.close());
    return member;
  }

  private RaftStatus status(String id) {
    return get(running.get(id).node.status());
  }

  /** Stops a member, and returns n3 as each configuration entry in its log describes it. */
  private List<MembershipEntry.Member> historyOfN3(String id) {
    InMemoryStorage storage = stop(id).storage.reopen();
    return get(storage.open(new GroupIdentity("c", "g", id), Runnable::run))
        .recovered()
        .configurations()
        .stream()
        .map(entry -> MembershipCodec.decode(entry).member("n3"))
        .filter(member -> member != null && member.isBound())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void the_member_is_refilled_without_an_election_and_its_address_is_recorded(String leader) {
    start(founder);
    Member before = start(atNewPort("n3"));
    MembershipChange growth = new MembershipChange().add(start(atNewPort("n2"))).add(before);
    Await.until(() -> status("n1").isLeaderReady());
    get(running.get("n1").node.changeMembership(growth));
    if (!leader.equals("n1")) {
      get(running.get("n1").node.transferLeadership(leader));
    }
    RaftStatus led = Await.value("a leader", () -> status(leader), RaftStatus::isLeaderReady);

    stop("n3");
    Member after = start(atNewPort("n3"));
    String address = after.getHost() + ":" + after.getPort();
    get(running.get("n1").node.changeMembership(new MembershipChange().move("n3", address)));

    Await.until(() -> status("n3").getCommitIndex() > led.getCommitIndex());
    assertThat(status(leader).getTerm()).isEqualTo(led.getTerm());
    List<MembershipEntry.Member> history = historyOfN3(leader);
    long lost = history.get(0).incarnation();
    assertThat(history)
        .filteredOn(n3 -> n3.incarnation() != lost)
        .isNotEmpty()
        .allMatch(n3 -> n3.port() == after.getPort());
  }
}
