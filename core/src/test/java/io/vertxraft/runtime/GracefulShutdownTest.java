package io.vertxraft.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftStatus;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stories of members that are closed while others go on. */
class GracefulShutdownTest {
  private static final long MILLI = 1_000_000L;

  @Test
  void aRollingRestartLeavesNoCommandWithoutACertainAnswer() {
    MemberGroup group = new MemberGroup();
    List<Future<Buffer>> results = new ArrayList<>();

    for (String id : List.of("n1", "n2", "n3")) {
      Future<Void> closed = group.nodes.get(id).close();
      for (int i = 0; i < 100; i++) {
        for (NodeRuntime node : group.nodes.values()) {
          results.add(node.apply(Buffer.buffer("x" + i)));
        }
        group.advance(10);
      }
      assertThat(closed.succeeded()).isTrue();
      group.start(id);
      group.advance(4_000);
    }
    group.advance(15_000);

    assertThat(results).allMatch(Future::isComplete);
    assertThat(results.stream().filter(Future::failed).map(Future::cause))
        .allMatch(Rejected.class::isInstance);
    assertThat(results.stream().filter(Future::succeeded).count()).isGreaterThan(500);
  }

  @Test
  void peersReportAShutdownUntilTheMemberStartsAgain() {
    MemberGroup group = new MemberGroup();
    for (String id : List.of("n2", "n3")) {
      Future<Void> closed = group.nodes.get(id).close();
      group.advance(id.equals("n2") ? 200 : 60_000);
      assertThat(closed.succeeded()).isTrue();
      assertThat(stoppedPeers(group)).containsExactly(id);
      group.start(id);
      if (id.equals("n2")) {
        // The fixture's storage has no incarnation, so its members send no handshake.
        group.fixtures.get("n1").receiver.receive(id, new IntroductionRequest(1, true, 0, false));
      }
      group.advance(500);
      assertThat(stoppedPeers(group)).isEmpty();
    }
  }

  private static List<String> stoppedPeers(MemberGroup group) {
    Future<RaftStatus> status = group.nodes.get("n1").status();
    group.advance(10);
    return status.result().getContacts().stream()
        .filter(PeerContact::isStopped)
        .map(PeerContact::getNodeId)
        .toList();
  }

  @Test
  void aPeerIsDrainedOnlyInTheRequestersTermAndUnderAnotherLeader() {
    MemberGroup group = new MemberGroup();
    long term = group.status("n3").getTerm();

    assertThat(group.leader()).isEqualTo("n1");
    assertThat(pollOfN3(group, "n1", 1, term)).contains("\"drained\":false");
    assertThat(pollOfN3(group, "n2", 2, term + 1)).contains("\"drained\":false");
    assertThat(pollOfN3(group, "n2", 3, term)).contains("\"drained\":true");
  }

  private static String pollOfN3(MemberGroup group, String from, long id, long term) {
    NodeFixture n3 = group.fixtures.get("n3");
    byte[] poll = "A{\"call\":\"drain\"}".getBytes(UTF_8);
    n3.sent.clear();
    n3.receiver.receive(from, new ForwardRequest(id, term, EntryType.ENVELOPE, poll));
    group.run();
    return new String(((ForwardReply) n3.sent.get(0)).reply(), UTF_8);
  }

  @Test
  void aMemberThatIsAloneStopsAtOnce() {
    NodeFixture fixture = new NodeFixture();
    NodeRuntime node = fixture.lead(NodeFixture.options(1));

    Future<Void> closed = node.close();
    fixture.scheduler.run();

    assertThat(closed.succeeded()).isTrue();
  }

  /** Whoever closes the state machine's database after this must not do so under its hands. */
  @Test
  void aMemberIsClosedWhenTheLastBatchHasEnded() {
    SnapshotFixture fixture = new SnapshotFixture().lead();
    Promise<Void> batch = Promise.promise();
    fixture.ledger.heldBatch = batch;
    fixture.base.apply(fixture.node, "x");

    Future<Void> closed = fixture.node.close();
    for (int i = 0; i < 5; i++) {
      fixture.advanceMs(1_000);
    }
    assertThat(closed.isComplete()).isFalse();
    batch.complete();
    fixture.run();
    assertThat(closed.succeeded()).isTrue();
  }

  @Test
  void aStateMachineThatDoesNotEndItsBatchIsWaitedForTenSeconds() {
    SnapshotFixture fixture = new SnapshotFixture().lead();
    fixture.ledger.heldBatch = Promise.promise();
    fixture.base.apply(fixture.node, "x");

    Future<Void> closed = fixture.node.close();
    for (int i = 0; i < 20; i++) {
      fixture.advanceMs(1_000);
    }
    assertThat(closed.succeeded()).isTrue();
  }

  @Test
  void membersThatAreClosedTogetherDoNotWaitForEachOther() {
    MemberGroup group = new MemberGroup();
    long before = group.scheduler.nanoTime();

    List<Future<Void>> closed = group.nodes.values().stream().map(NodeRuntime::close).toList();
    while (!closed.stream().allMatch(Future::isComplete)) {
      group.advance(10);
    }

    assertThat(group.scheduler.nanoTime() - before).isLessThanOrEqualTo(100 * MILLI);
  }

  @Test
  void aLeaderWhoseFollowersAreGoneStopsWithinThreeElectionTimeouts() {
    MemberGroup group = new MemberGroup();
    group.cutOff = group.leader();
    long before = group.scheduler.nanoTime();

    Future<Void> closed = group.nodes.get(group.cutOff).close();
    while (!closed.isComplete()) {
      group.advance(10);
    }

    assertThat(group.scheduler.nanoTime() - before).isLessThanOrEqualTo(3_100 * MILLI);
  }

  /** As when Vert.x is closed: the network goes first, and the members cannot tell each other. */
  @Test
  void aLeaderWhoseNetworkIsClosedStopsAtOnce() {
    MemberGroup group = new MemberGroup();
    String leader = group.leader();
    group.apply(leader, "under way");
    group.cutOff = leader;
    group.fixtures.get(leader).trouble = "the transport is closed";
    Future<Buffer> lost = group.apply(leader, "never answered");
    Future<Void> handedOver = group.nodes.get(leader).transferLeadership();
    group.run();
    long before = group.scheduler.nanoTime();

    Future<Void> closed = group.nodes.get(leader).close();
    while (!closed.isComplete()) {
      group.advance(10);
    }

    assertThat(group.scheduler.nanoTime() - before).isLessThanOrEqualTo(30 * MILLI);
    assertThat(lost.cause()).isInstanceOf(Unknown.class);
    assertThat(handedOver.cause()).hasMessageContaining("the node was closed");
  }

  /** A process that replaces its members must not collect what they have left. */
  @Test
  void aClosedMemberLeavesNoTimerBehind() {
    MemberGroup group = new MemberGroup();
    for (String id : List.of("n1", "n2", "n3")) {
      NodeRuntime node = group.nodes.get(id);
      node.apply(Buffer.buffer("x"));
      node.read(Consistency.LINEARIZABLE, Buffer.buffer());
      node.committed(1).handler(command -> {});
      node.serve(ClientRequest.feed(1_000, 60_000, Buffer.buffer()));
      node.snapshot();
      node.memberStatus("n1");
      group.run();
    }

    group.nodes.values().forEach(NodeRuntime::close);
    group.advance(100);

    assertThat(group.nodes.values()).allMatch(NodeRuntime::hasStopped);
    assertThat(group.scheduler.pending()).isZero();
  }
}
