package io.vertxraft.tools.verification.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The moves that must work although they resemble a copy, and what a waiting member reports. */
class MovesTest implements AddressedNetwork.Observer {
  private final Sites sites = new Sites(1, this);
  private final Set<String> dialled = new TreeSet<>();

  @Override
  public void dialled(String fromHost, String toHost) {
    dialled.add(fromHost + " > " + toHost);
  }

  @Override
  public void delivered(String fromHost, String toHost) {}

  private void move(Node node, String site, List<Node> group) {
    node.machine.kill();
    node.moveTo(site);
    node.start();
    sites.requireService(group);
    for (Node each : group) {
      sites.await("the new address", () -> each.recordedHosts().anyMatch(node.host::equals));
    }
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

  private boolean isRelocated(Node node) {
    return sites.await(node.runtime.status()).getAttributes().containsKey(Observation.RELOCATED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMovedMemberWithStaleOptionsUsesTheRecordedAddresses(boolean isEarlierRelease) {
    List<Node> group = sites.found("a", isEarlierRelease);
    move(group.get(0), "b", group);
    move(group.get(1), "b", group);

    group.get(2).isEarlierRelease = false;
    move(group.get(2), "b", group);

    assertThat(isRelocated(group.get(2))).isFalse();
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
    move(founder, "b", List.of(founder, learner));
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
  void aMemberMayMoveAndLoseItsDisk() {
    List<Node> group = sites.found("a", false);
    Node node = group.get(2);
    node.machine.kill();
    node.machine.disk().empty();
    node.start();

    move(node, "b", group);
  }

  @Test
  void afterAllHaveMovedTheRecordedAddressesCountAgain() {
    List<Node> group = sites.found("a", false);
    moveAll(group, "b");
    sites.requireService(group);
    assertThat(group).allMatch(this::isRelocated);
    sites.run(70_000);

    move(group.get(0), "c", group);
    move(group.get(1), "c", group);
    move(group.get(2), "c", group);

    assertThat(group).noneMatch(this::isRelocated);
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
