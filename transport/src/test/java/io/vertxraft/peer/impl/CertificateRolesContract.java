package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member certificates are accepted for peer traffic, and client certificates are not. */
public abstract class CertificateRolesContract extends ContractTest {
  private static final Heartbeat HEARTBEAT = new Heartbeat(1, 1, 1, 1, 0);

  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  private final PeerAddress n3 = address("n3");

  private TestNode join(String node, String certificate, PeerAddress... members) {
    return TestNode.join(vertx, tls(certificate), "c", "g", node, members);
  }

  private PeerTransport tls(String certificate) {
    return transport(
        o ->
            o.setConnectTimeoutMs(20_000)
                .setReconnectDelayMaxMs(100)
                .setKeyCertOptions(Certificates.key(certificate))
                .setTrustOptions(Certificates.trust("raftctl", "app", "cn", "uri")));
  }

  @Test
  void a_host_accepts_an_unlisted_node_only_with_a_member_certificate() {
    TestHost host = new TestHost(vertx, tls("roleless-n1"), "n1", n1);
    TestHost stated = new TestHost(vertx, tls("member-n5"), "n5", n1, address("n5"));
    TestHost roleless = new TestHost(vertx, tls("roleless-n2"), "n2", n1, n2);

    host.reach(stated);
    Await.until(() -> String.valueOf(roleless.endpoint.trouble("n1")).contains("the member role"));

    host.endpoint.nodes(List.of(n1, n2));
    roleless.reach(host);
  }

  @ParameterizedTest
  @CsvSource({
    "client, roleless-client, presents the client certificate",
    "app, roleless-app, does not state the member role",
    "orders-app, app, does not state the member role",
    "n2, client-n2, presents the client certificate"
  })
  void a_client_cannot_open_a_peer_stream(String id, String certificate, String cause) {
    TestNode member = join("n1", "roleless-n1", n1, n3);
    TestNode client = join(id, certificate, n1, address(id));

    client.awaitTrouble("n1", cause, "give it a member certificate");
    assertThat(client.transport.peers()).noneMatch(PeerStatus::connected);
    assertThat(member.received).isEmpty();
  }

  @Test
  void a_client_certificate_is_refused_in_both_directions_even_if_its_name_is_a_member_id() {
    PeerAddress listed = address("client");
    TestNode member = join("n1", "roleless-n1", n1, listed);
    TestNode client = join("client", "roleless-client", n1, listed);

    member.awaitTrouble("client", "presents the client certificate");
    client.awaitTrouble("n1", "presents the client certificate");
    assertThat(member.transport.peers()).noneMatch(PeerStatus::connected);
  }

  @ParameterizedTest
  @CsvSource({"n4, roleless-n4", "n5, member-n5", "n2, uri"})
  void an_unknown_node_with_a_member_certificate_is_accepted(String id, String certificate) {
    TestNode member = join("n1", "roleless-n1", n1, n3);
    join(id, certificate, n1, address(id)).reach(member, "n1", HEARTBEAT);
  }

  @ParameterizedTest
  @CsvSource({"roleless-n2", "cn"})
  void a_certificate_without_a_role_is_accepted_once_its_node_is_added(String certificate) {
    TestNode member = join("n1", "roleless-n1", n1);
    TestNode added = join("n2", certificate, n1, n2);
    added.awaitTrouble("n1", "add it to the group");

    member.endpoint.members(List.of(n1, n2));
    added.reach(member, "n1", HEARTBEAT);
    member.reach(added, "n2", HEARTBEAT);
  }

  @Test
  void an_empty_node_learns_of_its_group_from_a_caller_that_it_has_to_refuse() {
    TestNode leader = join("n2", "roleless-n2", n1, n2);
    leader.endpoint.announce(new Origin(7, 2));
    TestNode emptied = join("n1", "roleless-n1", n1);

    assertThat(emptied.next(IntroductionRequest.class).founded()).isTrue();
    leader.awaitTrouble("n1", "does not state the member role");
  }

  @Test
  void a_removed_member_can_still_connect_to_learn_of_its_removal() {
    TestNode member = join("n1", "roleless-n1", n1, n2);
    member.endpoint.members(List.of(n1));
    join("n2", "roleless-n2", n1, n2).reach(member, "n1", HEARTBEAT);
  }

  @Test
  void a_leader_without_a_role_is_accepted_when_a_known_member_lists_it() {
    TestNode outdated = join("n1", "roleless-n1", n1, n2);
    TestNode known = join("n2", "roleless-n2", n1, n2, n3);
    TestNode leader = join("n3", "roleless-n3", n1, n3);

    StatusRequest request = known.next(StatusRequest.class);
    assertThat(request.membersOnly()).isTrue();
    byte[] members =
        "{\"members\":[{\"nodeId\":\"n2\"},{\"nodeId\":\"n3\"}]}".getBytes(StandardCharsets.UTF_8);
    known.endpoint.send("n1", new StatusReply(request.requestId(), members));

    leader.reach(outdated, "n1", HEARTBEAT);
    join("app", "roleless-app", n1, address("app"))
        .awaitTrouble("n1", "does not state the member role");
  }
}
