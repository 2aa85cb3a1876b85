package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ListingMessages.LiveNodes;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The address of a node changes only when a move states it. Nodes n1 to n3 have learned of n4. */
class NodeMovesTest {
  private static final String[] INITIAL = {"n1=a:1", "n2=a:2", "n3=a:3"};
  private static final long LISTS_MS = 30_000;

  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions());

  @BeforeEach
  void startAll() {
    List<Member> initial = Stream.of(INITIAL).map(Member::parse).toList();
    hosts.hosts().forEach(host -> host.options().setNodes(initial));
    hosts.host("n4").options().setNodes(List.of(initial.get(0), Member.parse("n4=a:4")));
    hosts.startAll().run(8_000);
  }

  private void stop(String... ids) {
    Stream.of(ids).map(hosts::host).filter(SimHost::isUp).forEach(SimHost::kill);
    hosts.run(3_000);
  }

  private void restart(String id, String... nodes) {
    stop(id);
    hosts.host(id).options().setNodes(Stream.of(nodes).map(Member::parse).toList());
    hosts.await(hosts.host(id).start());
    hosts.run(3_000);
  }

  private HostParts parts(String id) {
    return hosts.host(id).api().parts();
  }

  private Future<Void> move(String through, String id, String address) {
    return hosts.api(through).moveNode(id, address);
  }

  /** Asserts that these hosts give the transport this address of the node, and no other. */
  private void assertKnown(String node, String... ids) {
    Member member = Member.parse(node);
    PeerAddress address = new PeerAddress(member.getNodeId(), member.getHost(), member.getPort());
    for (String id : ids) {
      NodeDirectory nodes = parts(id).nodes();
      assertThat(nodes.addresses()).as(id).contains(address);
      assertThat(nodes.mayDial(address)).as(id).isTrue();
      assertThat(nodes.mayDial(new PeerAddress(address.nodeId(), "a", address.port())))
          .as(id)
          .isEqualTo(address.host().equals("a"));
    }
  }

  private void list(String from, String to, String node) {
    HostParts sender = parts(from);
    LiveNodes list = new LiveNodes(List.of(node), List.of());
    sender.scheduler().execute(() -> sender.calls().tell(to, HostProtocol.NODES, list));
    hosts.run(50);
  }

  @Test
  void anAnnouncementChangesThePriorityButNoAddress() {
    stop("n4");
    hosts
        .host("n4")
        .options()
        .setNodes(List.of(Member.parse("n1=a:1"), new Member("n4", "b", 4, 7)));
    // It stays down for n1, which hears it.
    hosts.traffic().drop(sent -> sent.from().equals("n1") && sent.to().equals("n4"));
    hosts.await(hosts.host("n4").start());
    hosts.run(LISTS_MS);
    list("n4", "n1", "n4=b:4");

    assertKnown("n4=a:4", "n1", "n2", "n3");
    assertThat(parts("n1").nodes().get("n4").getPriority()).isEqualTo(7);
    assertThat(hosts.await(hosts.api("n1").status()).nodes().get(3).address()).isEqualTo("a:4");
  }

  @Test
  void aMoveIsDurableOnAllRunningHostsWhenItCompletes() {
    stop("n3");
    hosts.await(move("n1", "n3", "[::1]:3"));
    stop("n1", "n2", "n4");

    restart("n2", INITIAL);

    assertKnown("n3=[::1]:3", "n2");
  }

  @Test
  void aMoveNeedsNoQuorumAndReachesHostsThatWereDownOrEmpty() {
    stop("n2", "n3", "n4");
    hosts.await(move("n1", "n4", "b:4"));
    hosts.host("n3").wipe();

    restart("n2", INITIAL);
    restart("n3", INITIAL);
    hosts.run(LISTS_MS);
    assertKnown("n4=b:4", "n1", "n2", "n3");

    restart("n4", "n1=a:1", "n4=b:4");
    hosts.await(move("n2", "n4", "b:4"));
    assertKnown("n4=b:4", "n1", "n2", "n3", "n4");
  }

  @Test
  void aMoveReplacesTheAddressesAndMovesThatOnlyOtherHostsKnow() {
    stop("n3", "n1");
    hosts.await(move("n2", "n3", "y:3"));
    hosts.await(move("n2", "n3", "z:3"));
    Runnable heal = hosts.traffic().drop(sent -> sent.mentions("\"kind\":\"nodes\""));
    restart("n1", "n1=a:1", "n2=a:2", "n3=b:3");
    assertThat(parts("n1").nodes().moves()).isEmpty();
    heal.run();

    hosts.await(move("n1", "n3", "b:3"));

    assertKnown("n3=b:3", "n1", "n2", "n4");
  }

  @Test
  void aChangedOptionWinsAndAFormerAddressTakesAnotherMove() {
    stop("n3");
    hosts.await(move("n1", "n3", "b:3"));

    restart("n2", "n1=a:1", "n2=a:2", "n3=c:3");
    assertKnown("n3=c:3", "n2");

    hosts.await(move("n1", "n3", "a:3"));
    assertKnown("n3=a:3", "n1", "n2", "n4");
  }

  @Test
  void movesOfTheSameVersionEndWithOneAddress() {
    stop("n2", "n3", "n4");
    hosts.await(move("n1", "n3", "c:3"));
    stop("n1");
    restart("n2", INITIAL);
    hosts.await(move("n2", "n3", "b:3"));

    restart("n1", INITIAL);
    hosts.run(LISTS_MS);

    assertKnown("n3=c:3", "n1", "n2");
  }

  @Test
  void aListDoesNotChangeTheAddressOfANodeThatIsDown() {
    stop("n4");

    list("n2", "n1", "n4=c:4");

    assertKnown("n4=a:4", "n1");
  }

  @Test
  void aListDoesNotGiveAWithheldNodeAnAddressThatAMoveHasRetired() {
    stop("n4");
    NodeDirectory nodes = parts("n1").nodes();
    hosts.await(nodes.forget("n4"));
    nodes.note(Member.parse("n4=x:4"));
    hosts.await(nodes.adopt(List.of(new NodeMove(Member.parse("n4=b:4"), List.of("a:4"), 1))));

    list("n2", "n1", "n4=a:4");
    assertThat(parts("n1").nodes().confirmed()).noneMatch(node -> node.getNodeId().equals("n4"));
    list("n2", "n1", "n4=c:4");
    assertKnown("n4=c:4", "n1");
  }

  @Test
  void aCopyDropsTheMovesOfItsOriginal() {
    stop("n4");
    hosts.await(move("n1", "n4", "b:4"));
    stop("n2", "n3");

    restart("n1", "n1=copy:1", "n2=copy:2", "n3=copy:3");
    assertThat(parts("n1").nodes().confirmed()).allMatch(node -> node.getHost().equals("copy"));

    hosts.await(move("n1", "n4", "copy:4"));
    assertKnown("n4=copy:4", "n1");
  }

  @Test
  void aSilentHostFailsAMove() {
    stop("n3");
    hosts.await(move("n1", "n3", "b:3"));

    hosts.traffic().drop(sent -> sent.to().equals("n2") && sent.mentions("former"));
    assertThat(hosts.failureOf(move("n1", "n3", "c:3")))
        .isInstanceOf(RaftException.Unknown.class)
        .hasMessageContaining("n2 did not answer");
  }

  @Test
  void aRefusalNamesTheCauseAndTheRemedy() {
    hosts.create("g", "n1", "n2");
    stop("n3");

    assertThat(hosts.failureOf(move("n1", "n9", "b:9")))
        .hasMessage("cannot move n9: not among the nodes n1, n2, n3, n4; correct the id");
    assertThat(hosts.failureOf(move("n1", "n1", "b:1")))
        .hasMessage("n1 cannot move itself: ask another node");
    assertThat(hosts.failureOf(move("n1", "n3", "a:2")))
        .hasMessage("a:2 is the address of n2: choose another for n3, or move n2 first");
    assertThat(hosts.failureOf(move("n1", "n2", "b:2")))
        .hasMessage("n2 is up at a:2: stop it first");
    assertThat(hosts.failureOf(move("n1", "n3", "b"))).isInstanceOf(IllegalArgumentException.class);
    MembershipChange inGroup = new MembershipChange().move("n2", "b:2");
    assertThat(hosts.failureOf(hosts.host("n1").node("g").changeMembership(inGroup)))
        .hasMessageContaining("run `raftctl nodes move n2 b:2`");
  }
}
