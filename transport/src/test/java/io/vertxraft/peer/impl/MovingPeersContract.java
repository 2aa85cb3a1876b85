package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A process counts under a member's id only if it answers at an address that is given for it. */
public abstract class MovingPeersContract extends ContractTest {
  private static final PeerAddress NOWHERE = new PeerAddress("n2", "127.0.0.9", 1);

  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  private final PeerAddress elsewhere = new PeerAddress("n2", "127.0.0.2", FreePorts.next());

  /** macOS has only 127.0.0.1 until aliases are added with {@code ifconfig lo0 alias}. */
  @BeforeAll
  static void needsMoreLoopbackAddresses() {
    for (String host : List.of("127.0.0.2", "127.0.0.9")) {
      try (Socket probe = new Socket()) {
        probe.bind(new InetSocketAddress(host, 0));
      } catch (IOException e) {
        Assumptions.abort("needs the loopback address " + host);
      }
    }
  }

  private TestNode join(String node, PeerResolver resolver, PeerAddress... members) {
    return TestNode.join(vertx, transport(), resolver, "c", "g", node, members);
  }

  private PeerTransport impatient(Consumer<PeerTransportOptions<?>> further) {
    return transport(
        o -> {
          o.setReconnectDelayMinMs(1).setReconnectDelayMaxMs(50).setConnectTimeoutMs(500);
          further.accept(o);
        });
  }

  /** Starts a node of the group with the given identity, or an empty one for 0. */
  private TestNode start(PeerTransport transport, long identity, PeerAddress... selfFirst) {
    TestNode node = TestNode.join(vertx, transport, "c", "g", selfFirst[0].nodeId(), selfFirst);
    node.endpoint.announce(new Origin(identity, 1));
    return node;
  }

  private TestNode start(PeerAddress... selfFirst) {
    return start(impatient(o -> {}), 7, selfFirst);
  }

  /** Checks that no message passes in either direction, until both ends explain that. */
  private static void assertIgnored(TestNode other, TestNode a) {
    Await.until(
        () -> {
          other.endpoint.send("n1", new Heartbeat(99, 1, 1, 1, 0));
          other.endpoint.send("n1", new IntroductionRequest(99, false, 0, false));
          other.endpoint.send("n1", new ForwardRequest(99, 1, new byte[] {1}));
          a.endpoint.send("n2", new TimeoutNow(99));
          a.endpoint.send("n2", new HeartbeatReply(99, 1, 0, 0));
          return other.endpoint.duplicateTrouble() != null
              && a.endpoint.ignoredCaller("n2") != null;
        });
    assertThat(a.received).isEmpty();
    assertThat(other.received).isEmpty();
    assertThat(a.transport.stats().droppedForeign()).isPositive();
    assertThat(a.endpoint.duplicateTrouble()).isNull();
  }

  private static String text(PeerAddress address) {
    return address.host() + ":" + address.port();
  }

  @ParameterizedTest
  @CsvSource({"7, never started", "7, exited", "0, never started", "0, exited"})
  void a_process_at_another_address_counts_once_that_is_listed(long identity, String original) {
    TestNode a = start(n1, n2);
    if (original.equals("exited")) {
      TestNode before = start(n2, n1);
      a.awaitStreams(before, "n2");
      get(before.transport.close());
    }

    TestNode moved = start(impatient(o -> {}), identity, elsewhere, n1);

    assertIgnored(moved, a);
    String command = "raftctl members move n2 " + text(elsewhere);
    assertThat(moved.endpoint.duplicateTrouble()).contains("'n1' ignores", text(n2), command);
    assertThat(moved.endpoint.trouble("n1")).contains(command);
    Await.until(() -> String.valueOf(a.endpoint.trouble("n2")).contains(command));
    assertThat(a.endpoint.candidateAt("n2")).isNull();

    a.endpoint.members(List.of(n1, elsewhere));

    moved.awaitStreams(a, "n1");
    a.awaitStreams(moved, "n2");
    assertThat(moved.endpoint.duplicateTrouble()).isNull();
    assertThat(a.endpoint.ignoredCaller("n2")).isNull();
    assertThat(a.endpoint.candidateAt("n2")).isEqualTo(elsewhere);
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(identity == 0 ? null : elsewhere);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_copy_does_not_disturb_the_member(boolean advertisesItsAddress) {
    TestNode a = start(n1, n2);
    TestNode real = start(n2, n1);
    real.awaitStreams(a, "n1");
    a.awaitStreams(real, "n2");
    List<PeerStatus> outbound = a.lastingStreams();
    List<PeerStatus> inbound = real.lastingStreams();

    PeerTransport hidden =
        impatient(o -> o.setBindHost(elsewhere.host()).setBindPort(elsewhere.port()));
    TestNode copy = start(hidden, 7, advertisesItsAddress ? n2 : elsewhere, n1);

    assertIgnored(copy, a);
    assertThat(copy.endpoint.duplicateTrouble())
        .contains(advertisesItsAddress ? "Check that this address leads to it" : "members move");
    assertThat(a.endpoint.trouble("n2")).isNull();
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(n2);
    assertThat(a.lastingStreams()).isEqualTo(outbound);
    assertThat(real.lastingStreams()).isEqualTo(inbound);
    assertThat(a.gone).isEmpty();
  }

  @Test
  void the_process_at_a_withdrawn_address_ceases_to_count() {
    TestNode a = start(n1, n2);
    TestNode old = start(n2, n1);
    old.awaitStreams(a, "n1");
    a.awaitStreams(old, "n2");

    a.endpoint.members(List.of(n1, elsewhere));
    Await.until(() -> a.lastingStreams().stream().noneMatch(PeerStatus::connected));

    assertIgnored(old, a);
    assertThat(a.gone).isEmpty();
  }

  @Test
  void a_stranger_ceases_to_count_when_its_id_gets_another_address() {
    TestNode a = start(n1);
    TestNode stranger = start(elsewhere, n1);
    stranger.awaitStreams(a, "n1");

    a.endpoint.members(List.of(n1, n2));

    assertIgnored(stranger, a);
  }

  @Test
  void a_call_ends_the_pause_before_the_next_attempt() {
    PeerTransport patient = transport(o -> o.setReconnectDelayMaxMs(3_600_000));
    TestNode a = start(patient, 7, n1, n2);
    // A refusal is followed by the longest pause.
    TestNode wrong = TestNode.join(vertx, transport(), "other", "g", "n2", n2);
    Await.until(() -> a.lastingStreams().stream().allMatch(s -> s.lastError().contains("other")));
    get(wrong.transport.close());

    start(n2, n1).awaitStreams(a, "n1");
  }

  @Test
  void the_first_messages_of_a_member_wait_for_its_admission() {
    Promise<PeerAddress> resolved = Promise.promise();
    PeerTransport patient =
        transport(o -> o.setReconnectDelayMaxMs(3_600_000).setConnectTimeoutMs(3_600_000));
    TestNode a = TestNode.join(vertx, patient, id -> resolved.future(), "c", "g", "n1", n1, n2);
    TestNode b = start(n2, n1);
    Await.until(() -> b.lastingStreams().stream().allMatch(PeerStatus::connected));
    b.endpoint.send("n1", new TimeoutNow(1));
    b.endpoint.send("n1", new TimeoutNow(2));
    // This node has no such group, and counts the message without holding it.
    TestNode.join(vertx, b.transport, "c", "other", "n2", n2, n1)
        .endpoint
        .send("n1", new TimeoutNow(3));
    Await.until(() -> a.transport.stats().droppedForeign() == 1);
    assertThat(a.received).isEmpty();

    resolved.complete(n2);

    assertThat(a.next().message()).isEqualTo(new TimeoutNow(1));
    assertThat(a.next().message()).isEqualTo(new TimeoutNow(2));
  }

  @Test
  void a_member_behind_a_port_mapping_counts() throws IOException {
    int port = FreePorts.next();
    try (TcpProxy proxy = new TcpProxy(port, n2.port()).start()) {
      TestNode a = start(n1, new PeerAddress("n2", n2.host(), port));
      TestNode b = start(n2, n1);

      b.awaitStreams(a, "n1");
      a.awaitStreams(b, "n2");
      assertThat(proxy.bytesToTarget()).isPositive();
      assertThat(a.endpoint.foundAt("n2")).as("an address that others may lack").isNull();
      assertThat(a.endpoint.advertisedAt(new PeerAddress("n2", n2.host(), port))).isEqualTo(n2);
      assertThat(a.endpoint.advertisedAt(n2)).isNull();
    }
  }

  @Test
  void the_resolver_moves_a_member_whose_earlier_process_stays_connected() {
    AtomicReference<PeerAddress> registered = new AtomicReference<>(n2);
    PeerResolver registry = id -> Future.succeededFuture(registered.get());
    TestNode a = TestNode.join(vertx, impatient(o -> {}), registry, "c", "g", "n1", n1, NOWHERE);
    TestNode old = start(n2, n1);
    a.awaitStreams(old, "n2");
    TestNode moved = start(elsewhere, n1);
    Await.until(() -> moved.endpoint.duplicateTrouble() != null);

    registered.set(elsewhere);

    moved.awaitStreams(a, "n1");
    a.awaitStreams(moved, "n2");
    old.received.clear();
    assertIgnored(old, a);
  }

  @Test
  void a_member_stays_admitted_while_the_resolver_fails() {
    AtomicReference<Future<PeerAddress>> answer = new AtomicReference<>(Future.succeededFuture(n2));
    TestNode a =
        TestNode.join(vertx, impatient(o -> {}), id -> answer.get(), "c", "g", "n1", n1, NOWHERE);
    TestNode real = start(n2, n1);
    a.awaitStreams(real, "n2");
    List<PeerStatus> before = a.lastingStreams();
    answer.set(Future.failedFuture("the registry is down"));

    assertIgnored(start(elsewhere, n1), a);

    assertThat(a.lastingStreams()).isEqualTo(before);
  }

  @Test
  void a_resolver_is_asked_again_for_each_attempt() {
    AtomicReference<PeerAddress> registered = new AtomicReference<>(NOWHERE);
    PeerResolver registry = id -> Future.succeededFuture(id.equals("n2") ? registered.get() : null);
    TestNode a = join("n1", registry, n1, NOWHERE);
    TestNode b = join("n2", null, n1, n2);
    a.awaitTrouble("n2", "refused");

    registered.set(n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_failing_or_silent_resolver_does_not_block_other_address_sources() {
    PeerResolver silent = id -> Promise.<PeerAddress>promise().future();
    TestNode b = TestNode.join(vertx, impatient(o -> {}), silent, "c", "g", "n2", n1, n2);
    PeerResolver failing =
        id -> {
          throw new IllegalStateException("the registry is down");
        };
    TestNode a = join("n1", failing, n1, n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_wrong_address_ends_in_the_handshake_and_the_next_one_is_tried() {
    PeerAddress n3 = address("n3");
    TestNode c = join("n3", null, n3, n1);
    PeerResolver wrong = id -> Future.succeededFuture(new PeerAddress(id, n3.host(), n3.port()));
    TestNode a = join("n1", wrong, n1, n2, n3);
    a.awaitTrouble("n2", "at 127.0.0.1:" + n3.port(), "this is node 'n3'");
    a.awaitStreams(c, "n3");

    TestNode b = join("n2", null, n1, n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_name_that_leads_elsewhere_is_looked_up_again(@TempDir Path directory) throws Exception {
    Path hosts = directory.resolve("hosts");
    Files.writeString(hosts, "127.0.0.9 n2.raft\n");
    Vertx named =
        Vertx.vertx(
            new VertxOptions()
                .setAddressResolverOptions(
                    new AddressResolverOptions().setHostsPath(hosts.toString())));
    Vertx usual = vertx;
    try {
      vertx = named;
      PeerResolver byName = PeerResolver.dns("{id}.raft", elsewhere.port());
      TestNode a = join("n1", byName, n1, new PeerAddress("n2", "n2.raft", 1));
      vertx = usual;
      TestNode b = join("n2", null, n1, elsewhere);
      a.awaitTrouble("n2", "refused");

      Files.writeString(hosts, "127.0.0.2 n2.raft\n");
      a.awaitStreams(b, "n2");
    } finally {
      vertx = usual;
      get(named.close());
    }
  }
}
