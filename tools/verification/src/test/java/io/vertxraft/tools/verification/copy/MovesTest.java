package io.vertxraft.tools.verification.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways to state a move, and what a waiting member reports. */
class MovesTest implements AddressedNetwork.Observer {
  private final Sites sites = new Sites(1, this);
  private final Set<String> dialled = new TreeSet<>();

  /** The hosts that have sent or received a message. */
  private final Set<String> inContact = new TreeSet<>();

  @Override
  public void dialled(String fromHost, String toHost) {
    dialled.add(fromHost + " > " + toHost);
  }

  @Override
  public void delivered(String fromHost, String toHost) {
    inContact.add(fromHost);
    inContact.add(toHost);
  }

  /** Restarts a node at another site, and states that through a member that stays. */
  private void move(Node node, String site, List<Node> group) {
    node.machine.kill();
    node.moveTo(site);
    node.start();
    state(node, group);
    requireRecorded(node, group);
  }

  private void state(Node moved, List<Node> group) {
    List<Node> others = group.stream().filter(each -> !each.hasIdOf(moved)).toList();
    sites.requireService(others);
    MembershipChange move = new MembershipChange().move(moved.id(), moved.options.getAddress());
    sites.await(others.get(0).runtime.changeMembership(move));
  }

  private void requireRecorded(Node moved, List<Node> group) {
    sites.requireService(group);
    for (Node each : group) {
      sites.await("the new address", () -> each.recordedHosts().anyMatch(moved.host::equals));
    }
  }

  private void restart(Node node) {
    node.machine.kill();
    node.start();
  }

  /** Restarts a node whose option {@code members} has the present address of another. */
  private void list(Node moved, Node in) {
    List<Member> members = new ArrayList<>(in.options.getMembers());
    members.removeIf(member -> member.getNodeId().equals(moved.id()));
    members.add(new Member(moved.id(), moved.host, Sites.PORT));
    in.options.setMembers(members);
    restart(in);
  }

  private void lead(Node node) {
    sites.lead(node, sites.running());
  }

  private void assertIgnored(Node node) {
    sites.run(1_000);
    inContact.clear();
    sites.run(20_000);
    assertThat(inContact).isNotEmpty().doesNotContain(node.host);
  }

  /** Returns a stopped node at another site, with a copy of a node's disk. */
  private Node copyOf(Node node, String site) {
    Node copy = sites.add(site, node.id());
    copy.machine.disk().restore(node.machine.disk().copy());
    copy.options.setMembers(node.options.getMembers());
    return copy;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberAtANewAddressIsAbsentUntilItsMoveIsStated(boolean losesDisk) {
    List<Node> group = sites.found("a", false);
    Node node = group.get(2);
    node.machine.kill();
    if (losesDisk) {
      node.machine.disk().empty();
    }
    node.moveTo("b");
    node.start();
    assertIgnored(node);

    state(node, group);

    requireRecorded(node, group);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOldAddressNoLongerCountsAlthoughTheOptionsListIt(boolean isByOptions) {
    List<Node> group = sites.found("a", false);
    Node old = group.remove(2);
    old.machine.kill();
    Node moved = copyOf(old, "b");
    moved.start();
    group.add(moved);
    if (isByOptions) {
      list(moved, group.get(0));
      lead(group.get(0));
    } else {
      state(moved, group);
    }
    requireRecorded(moved, group);

    moved.machine.kill();
    old.start();
    restart(group.get(1));

    assertIgnored(old);
  }

  @Test
  void aMemberThatHasMissedAMoveDropsTheOldAddressOnceAPeerReportsIt() {
    List<Node> group = sites.found("a", false);
    Node absent = group.get(0);
    Node old = copyOf(group.get(2), "old");
    old.moveTo("a");
    sites.run(1_000);
    absent.machine.kill();
    // Nobody can lead in the end, so only the report has the new address.
    group.get(1).options.setMembers(withoutPriorityOfN2(group.get(1).options.getMembers()));
    group.get(2).machine.kill();
    group.get(2).moveTo("b");
    group.get(2).start();
    list(group.get(2), group.get(1));
    requireRecorded(group.get(2), group.subList(1, 3));
    sites.run(1_000);
    group.get(2).machine.kill();
    absent.start();
    sites.run(1_000);

    old.start();

    assertIgnored(old);
    assertThat(sites.await(absent.runtime.status()).getLeaderId()).isNull();
  }

  private static List<Member> withoutPriorityOfN2(List<Member> members) {
    return members.stream()
        .map(member -> member.getNodeId().equals("n2") ? member.withPriority(0) : member)
        .toList();
  }

  @Test
  void aRefilledMemberWithOutdatedOptionsForgetsTheOldAddress() {
    List<Node> group = sites.found("a", false);
    Node old = copyOf(group.get(2), "old");
    old.moveTo("a");
    move(group.get(2), "b", group);
    group.get(1).machine.kill();
    group.get(1).machine.disk().empty();
    group.get(1).start();
    sites.requireService(group);
    sites.run(5_000);

    group.get(2).machine.kill();
    old.start();
    restart(group.get(1));

    assertIgnored(old);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMoveMayBeListedInAdvance(boolean wasAddedLater) {
    List<Node> group = sites.found("a", false);
    if (wasAddedLater) {
      group.add(addLearner(group, "a", "n4"));
    }
    Node node = group.get(group.size() - 1);
    Node planned = sites.add("b", node.id());
    for (Node peer : group.subList(0, group.size() - 1)) {
      list(planned, peer);
      sites.requireService(group);
    }
    sites.run(5_000);

    node.machine.kill();
    node.moveTo("b");
    node.start();

    requireRecorded(node, group);
  }

  /** The member may also be there before the leader has recorded that it is back. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberCatchesUpThroughAddressesThatNoLongerHold(boolean startsFirst) {
    List<Node> group = sites.found("a", false);
    List<Node> moving = group.subList(0, 2);
    sites.run(1_000);
    group.get(2).machine.kill();
    moveAll(moving, "b");
    moving.forEach(node -> requireRecorded(node, moving));
    // Enough entries that the member receives the memberships in separate messages.
    for (int i = 0; i < 5_000 && !startsFirst; i++) {
      moving.get(0).write();
      sites.run(1);
    }
    moveAll(moving, "a");
    if (!startsFirst) {
      moving.forEach(node -> requireRecorded(node, moving));
    }

    group.get(2).start();
    sites.run(5_000);

    sites.requireService(group);
  }

  @Test
  void aMovedLeaderRecordsItsAddressOnceAPeerHasReachedIt() {
    List<Node> group = sites.found("a", false);
    Node node = group.get(2);
    group.forEach(each -> each.machine.kill());
    node.moveTo("b");
    List<Member> members =
        List.of(
            Sites.member("a", "n1").withPriority(0),
            Sites.member("a", "n2").withPriority(0),
            Sites.member("b", "n3"));
    group.forEach(each -> each.options.setMembers(members));
    group.forEach(Node::start);

    requireRecorded(node, group);
  }

  @Test
  void aLeaderDoesNotRecordAnAddressThatOnlyItUses() {
    List<Node> group = sites.found("a", false);
    Node node = group.get(2);
    node.options.setAddress("private:7100");
    restart(node);
    sites.requireService(group);

    lead(node);
    sites.run(10_000);

    assertThat(group.get(0).recordedHosts()).containsExactly("a-n1", "a-n2", "a-n3");
    sites.requireService(group);
  }

  /** Founds a group whose log has the public names by which alone n2 reaches its peers. */
  private List<Node> foundAcrossNat() {
    List<Node> group = Sites.FOUNDERS.stream().map(id -> sites.add("a", id)).toList();
    Node remote = group.get(1);
    remote.reachOnly(Map.of("public-n1", "a-n1", "public-n3", "a-n3"));
    remote.options.setMembers(
        List.of(
            Sites.member("public", "n1"), Sites.member("a", "n2"), Sites.member("public", "n3")));
    group.forEach(Node::start);
    sites.run(1_000);
    sites.await(remote.runtime.bootstrap());
    sites.requireService(group);
    assertThat(remote.recordedHosts()).containsExactly("public-n1", "a-n2", "public-n3");
    sites.run(1_000);
    return group;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberKeepsThePublicNamesWhenALeaderRecordsThePrivateOnes(boolean isAbsent) {
    List<Node> group = foundAcrossNat();
    Node remote = group.get(1);
    if (isAbsent) {
      remote.machine.kill();
    }
    lead(group.get(0));
    sites.run(5_000);
    assertThat(group.get(0).recordedHosts()).containsExactly("a-n1", "a-n2", "a-n3");

    // It must also keep the name of a member that is down when it learns of the record.
    group.get(2).machine.kill();
    if (isAbsent) {
      remote.start();
    }
    sites.requireService(List.of(remote));
    sites.run(1_000);
    group.get(0).machine.kill();
    group.get(2).start();
    restart(remote);

    sites.requireService(group.subList(1, 3));
  }

  @Test
  void aPublicNameNoLongerCountsAfterAStatedMove() {
    List<Node> group = foundAcrossNat();
    lead(group.get(0));
    sites.run(5_000);
    Node old = group.get(2);
    old.machine.kill();

    MembershipChange move = new MembershipChange().move("n3", "b-n3:" + Sites.PORT);
    sites.await(group.get(0).runtime.changeMembership(move));
    sites.run(1_000);
    old.start();

    assertIgnored(old);
  }

  @Test
  void aMemberThatHasMissedAMoveFindsTheLeaderThroughAPeer() {
    List<Node> group = sites.found("a", false);
    Node learner = addLearner(group, "a", "n4");
    learner.machine.kill();
    move(group.get(2), "b", group);
    lead(group.get(2));

    learner.start();

    sites.requireService(List.of(learner));
    assertThat(sites.await(learner.runtime.status()).getLeaderId()).isEqualTo("n3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberFollowsALeaderThatWasAddedInItsAbsence(boolean hasLostAllPeers) {
    List<Node> group = sites.found("a", false);
    Node absent = group.get(2);
    absent.machine.kill();
    Node fourth = sites.add("a", "n4");
    fourth.start();
    sites.add("a", "n5").start();
    sites.await(
        group
            .get(0)
            .runtime
            .changeMembership(
                new MembershipChange()
                    .add(Sites.member("a", "n4"))
                    .replace("n2", Sites.member("a", "n5"))));
    group.get(1).machine.kill();
    if (hasLostAllPeers) {
      sites.await(fourth.runtime.changeMembership(new MembershipChange().remove("n1")));
      group.get(0).machine.kill();
    }
    lead(fourth);

    absent.start();
    if (hasLostAllPeers) {
      sites.run(20_000);
      assertThat(sites.await(absent.runtime.status()).getAlarms())
          .anyMatch(alarm -> alarm.getText().contains("list n4=HOST:PORT in the option members"));
      list(fourth, absent);
    }

    sites.requireService(List.of(absent));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n3", "n6"})
  void anEmptyNodeWhoseListedPeersWereReplacedWaitsUntilItListsTheLeader(String id) {
    List<Node> group = sites.found("a", false);
    Node fourth = addLearner(group, "a", "n4");
    addLearner(group, "a", "n5");
    List<Member> voters = Stream.of("n3", "n4", "n5").map(v -> Sites.member("a", v)).toList();
    sites.await(fourth.runtime.changeMembership(new MembershipChange().setMembers(voters)));
    lead(fourth);
    group.forEach(node -> node.machine.kill());

    Node empty = id.equals("n3") ? group.get(2) : sites.add("a", id);
    empty.machine.disk().empty();
    empty.start();
    Future<?> added =
        id.equals("n3")
            ? Future.succeededFuture()
            : fourth.runtime.changeMembership(
                new MembershipChange().addLearner(Sites.member("a", id)));
    assertAdvice(empty, RaftAlarm.NO_LEADER, "n4");

    list(fourth, empty);

    sites.await(added);
    sites.requireService(List.of(empty));

    assertThat(sites.running())
        .hasSize(3)
        .allMatch(node -> "n4".equals(sites.await(node.runtime.status()).getLeaderId()));
  }

  private void assertAdvice(Node waiting, String code, String leaderId) {
    sites.run(20_000);
    assertThat(sites.await(waiting.runtime.status()).getAlarms())
        .filteredOn(alarm -> alarm.getCode().equals(code))
        .singleElement()
        .extracting(RaftAlarm::getText)
        .asString()
        .contains("list " + leaderId + "=HOST:PORT in the option members of " + waiting.id());
    assertThat(sites.await(waiting.runtime.status()).getAlarms())
        .extracting(RaftAlarm::getText)
        .noneMatch(text -> text.contains("no action is needed") || text.contains("force-members"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFounderThatListsOnlyItselfIsRefilledOnceItListsTheLeader(boolean isRolledBack) {
    Node founder = sites.add("a", "n1");
    founder.options.setMembers(List.of(Sites.member("a", "n1"))).setBootstrap(Bootstrap.AUTO);
    founder.start();
    sites.requireService(List.of(founder));
    SimDisk.Copy alone = founder.machine.disk().copy();
    MembershipChange growth = new MembershipChange();
    List<Node> added = Stream.of("n4", "n5").map(id -> sites.add("a", id)).toList();
    for (Node node : added) {
      String id = node.id();
      node.start();
      growth.add(Sites.member("a", id));
    }
    sites.await(founder.runtime.changeMembership(growth));

    lead(added.get(0));

    founder.machine.kill();
    founder.options.setBootstrap(Bootstrap.NEVER);
    if (isRolledBack) {
      founder.machine.disk().restore(alone);
      founder.start();
      assertAdvice(founder, RaftAlarm.OTHER_GROUP, "n4");
      founder.machine.kill();
    }
    founder.machine.disk().empty();
    founder.start();
    assertAdvice(founder, RaftAlarm.NO_LEADER, "n4");
    list(added.get(0), founder);

    sites.requireService(List.of(founder));
  }

  private void moveAll(List<Node> nodes, String site) {
    nodes.forEach(node -> node.machine.kill());
    for (Node node : nodes) {
      node.isEarlierRelease = false;
      node.moveTo(site);
      node.options.setMembers(Sites.members(site));
      node.start();
    }
  }

  private Node addLearner(List<Node> group, String site, String id) {
    Node added = sites.add(site, id);
    added.start();
    sites.await(
        group
            .get(0)
            .runtime
            .changeMembership(new MembershipChange().addLearner(Sites.member(site, id))));
    sites.requireService(List.of(added));
    return added;
  }

  private List<Node> foundActingGroup(boolean isEarlierRelease) {
    sites.stateMachines = node -> new ActingState(false, new ActingState.Observer() {});
    return sites.found("a", isEarlierRelease);
  }

  private boolean isReadOnly(Node node) {
    return sites.await(node.runtime.status()).isReadOnly();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMovedMemberWithStaleOptionsUsesTheRecordedAddresses(boolean isEarlierRelease) {
    List<Node> group = foundActingGroup(isEarlierRelease);
    move(group.get(0), "b", group);
    move(group.get(1), "b", group);

    group.get(2).isEarlierRelease = false;
    move(group.get(2), "b", group);

    lead(group.get(2));
    assertThat(isReadOnly(group.get(2))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFounderThatListsOnlyItselfMayMove(boolean isEarlierRelease) {
    Node founder = sites.add("a", "n1");
    founder.options.setMembers(List.of(Sites.member("a", "n1"))).setBootstrap(Bootstrap.AUTO);
    founder.isEarlierRelease = isEarlierRelease;
    founder.start();
    sites.requireService(List.of(founder));
    Node learner = addLearner(List.of(founder), "a", "n4");

    founder.isEarlierRelease = false;
    founder.options.setMembers(List.of(Sites.member("b", "n1")));
    founder.moveTo("b");
    restart(founder);
    list(founder, learner);

    requireRecorded(founder, List.of(founder, learner));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyThatNoLongerListsItsPeersDialsNobody(boolean isEarlierRelease) {
    Node original = sites.found("a", isEarlierRelease).get(0);
    Node copy = sites.add("b", "n1");
    copy.machine.disk().restore(original.machine.disk().copy());
    copy.options.setMembers(List.of(Sites.member("b", "n1")));

    copy.start();
    sites.run(5_000);

    assertThat(dialled).noneMatch(pair -> pair.startsWith("b-"));
  }

  @Test
  void afterAllHaveMovedTheRecordedAddressesCountAgain() {
    List<Node> group = foundActingGroup(false);
    moveAll(group, "b");
    sites.await("read-only mode", () -> group.stream().allMatch(this::isReadOnly));
    sites.await(group.get(0).runtime.setReadOnly(false));
    sites.requireService(group);
    sites.run(70_000);

    move(group.get(0), "c", group);
    move(group.get(1), "c", group);
    move(group.get(2), "c", group);

    group.forEach(this::lead);
    assertThat(group).noneMatch(this::isReadOnly);
  }

  @Test
  void aMemberThatOnlyOnePeerListsIsConfirmedToTheOthers() {
    List<Node> group = sites.found("a", false);
    Node unmoved = addLearner(group, "a", "n4");
    moveAll(group, "b");
    sites.requireService(group);
    sites.run(10_000);
    assertThat(dialled).noneMatch(pair -> pair.matches("b-.* > a-.*"));
    Node leader =
        group.get(sites.await(group.get(0).runtime.status()).getLeaderId().charAt(1) - '1');
    assertThat(sites.await(leader.runtime.status()).getAlarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.PEER_UNREACHABLE))
        .singleElement()
        .extracting(RaftAlarm::getText)
        .asString()
        .contains("a-n4:7100 is not used", "list n4=HOST:PORT in the option members");
    assertThat(listForClients(leader)).contains("b-n1", "b-n2", "b-n3").doesNotContain("a-");

    Node follower = group.get(leader == group.get(0) ? 1 : 0);
    List<Member> withFourth = new ArrayList<>(Sites.members("b"));
    withFourth.add(Sites.member("a", "n4"));
    follower.machine.kill();
    follower.options.setMembers(withFourth);
    follower.start();
    list(follower, unmoved);

    sites.requireService(List.of(unmoved));
    assertThat(listForClients(leader)).contains("a-n4");
  }

  private String listForClients(Node node) {
    return sites.await(node.runtime.serve(ClientRequest.members(0, 1_000))).body().toString();
  }

  @Test
  void aCopyDialsAMemberThatIsAddedToIt() {
    List<Node> group = sites.found("a", false);
    addLearner(group, "a", "n4");
    moveAll(group, "b");
    sites.requireService(group);

    addLearner(group, "b", "n5");
    sites.run(5_000);

    assertThat(dialled).contains("b-n1 > b-n5").noneMatch(pair -> pair.matches("b-.* > a-.*"));
  }
}
