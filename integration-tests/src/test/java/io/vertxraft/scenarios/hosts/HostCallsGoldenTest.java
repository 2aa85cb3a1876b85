package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.SETTLE_MS;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.forceRecovery;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupPage;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.tools.harness.Baselines;
import io.vertxraft.tools.verification.host.SimHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The JSON messages between hosts, which must stay compatible as their package describes. After
 * adding a kind or an optional field, make {@link #makeEveryCall} send it, so that the next
 * baseline includes it.
 */
class HostCallsGoldenTest {
  /** The manifest of a jar supplies this field, so a run on a directory of classes lacks it. */
  private static final String VERSION = "status reply body.process.version: string";

  /**
   * The previous release requires these fields, but did not transmit them while it was recorded.
   */
  private static final List<String> UNRECORDED =
      List.of("registry.apply request body.ops[].drained: boolean");

  /** The previous release answers these requests, but only its predecessors have sent them. */
  private static final List<String> REMOVED = List.of("group.create ", "registry.format.2 ");

  /** The source of the next baseline. */
  private static final Path OBSERVED = Path.of("target/host-calls.txt");

  private final SimHosts hosts =
      new SimHosts(1, 4, new RaftHostOptions().setBalanceLeaders(false))
          .withoutOracles()
          .withoutRegistry()
          .withEarlierGroup("e", "n1", "n2");

  @Test
  void everyRequestAndReplyHasTheRecordedFields() throws IOException {
    CallShapes shapes = new CallShapes();
    hosts
        .traffic()
        .drop(
            sent -> {
              JsonObject message = CallShapes.decode(sent);
              if (message != null && !"later.request".equals(message.getString("kind"))) {
                shapes.add(sent, message);
              }
              return false;
            });

    makeEveryCall();
    reconcile();
    moveANode();

    assertThat(shapes.kinds()).containsAll(parts("n1").calls().kinds());
    Files.writeString(OBSERVED, shapes.toString());
    Set<String> observed = qualified(OBSERVED);
    observed.add(VERSION);
    assertThat(observed).containsAll(recorded());
  }

  private void moveANode() {
    hosts.host("n4").kill();
    hosts.run(3_000);
    hosts.await(hosts.api("n1").moveNode("n4", "moved:4"));
  }

  private static Set<String> recorded() throws IOException {
    Set<String> lines = qualified(Baselines.file(Baselines.newest(), "host-calls.txt"));
    lines.removeIf(line -> REMOVED.stream().anyMatch(line::startsWith));
    return lines;
  }

  /** Returns each section, and each field preceded by its section. */
  private static Set<String> qualified(Path file) throws IOException {
    Set<String> lines = new TreeSet<>();
    String section = "";
    for (String line : Files.readAllLines(file)) {
      section = line.startsWith(" ") ? section : line;
      lines.add(line.startsWith(" ") ? section + " " + line.strip() : line);
    }
    return lines;
  }

  /** A host of the previous release sends none of the fields that were added since. */
  @Test
  void everyCallWorksWithOnlyTheRecordedFields() throws IOException {
    Set<String> recorded = recorded();
    recorded.addAll(UNRECORDED);
    CallShapes shapes = new CallShapes();
    hosts
        .traffic()
        .drop(
            sent -> {
              JsonObject message = CallShapes.decode(sent);
              if (message == null || !shapes.removeUnrecorded(sent, message, recorded)) {
                return false;
              }
              parts(sent.from()).endpoint().send(sent.to(), CallShapes.encode(message));
              return true;
            });

    makeEveryCall();
  }

  @Test
  void unknownFieldsAreIgnoredInEveryRequestAndReply() {
    hosts
        .traffic()
        .drop(
            sent -> {
              JsonObject message = CallShapes.decode(sent);
              if (message == null || message.containsKey(CallShapes.LATER)) {
                return false;
              }
              CallShapes.extend("", message);
              parts(sent.from()).endpoint().send(sent.to(), CallShapes.encode(message));
              return true;
            });

    makeEveryCall();
  }

  @Test
  void anUnknownRequestIsRefusedAndOtherUnknownMessagesAreIgnored() {
    start(hosts);
    HostParts n1 = parts("n1");
    n1.scheduler()
        .execute(
            () -> {
              n1.calls().tell("n2", untyped("later.notification"), new JsonObject());
              n1.endpoint().send("n2", new byte[] {99, 1, 2});
            });

    assertThat(hosts.failureOf(call("n1", "n2", "later.request", new JsonObject())))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("n2 does not support the request 'later.request': upgrade it");
    assertThat(hosts.await(hosts.api("n1").nodeStatus("n2")).failure()).isNull();
  }

  @Test
  void aFailureWithAnUnknownReasonHasAnUnknownOutcome() {
    start(hosts);
    JsonObject error = JsonObject.of("type", "rejected", "reason", "LATER", "message", "why");
    hosts
        .traffic()
        .drop(
            sent -> {
              JsonObject reply = CallShapes.decode(sent);
              if (reply == null || !reply.containsKey("error") || sent.mentions("LATER")) {
                return false;
              }
              parts("n2").endpoint().send("n1", CallShapes.encode(reply.put("error", error)));
              return true;
            });

    assertThat(hosts.failureOf(call("n1", "n2", "later.request", new JsonObject())))
        .isInstanceOf(RaftException.Unknown.class)
        .hasMessage("why");
  }

  private static HostCall<JsonObject, JsonObject> untyped(String kind) {
    HostCall.Codec<JsonObject> plain = new HostCall.Codec<>(json -> json, json -> json);
    return new HostCall<>(kind, plain, plain);
  }

  private HostParts parts(String nodeId) {
    return hosts.host(nodeId).api().parts();
  }

  private Future<JsonObject> call(String from, String to, String kind, JsonObject request) {
    HostParts sender = parts(from);
    return Future.future(
        reply ->
            sender
                .scheduler()
                .execute(() -> sender.calls().call(to, untyped(kind), request).onComplete(reply)));
  }

  /** A call to the caller's own node is not transmitted, so n4 mostly calls and holds nothing. */
  private void makeEveryCall() {
    List<Member> nodes = List.copyOf(hosts.host("n4").options().getNodes());
    hosts.host("n4").options().setNodes(List.of(nodes.get(0), nodes.get(3)));
    List.of("n1", "n2", "n3").forEach(id -> hosts.host(id).options().setNodes(nodes.subList(0, 3)));
    hosts.startAll();
    hosts.require(
        () -> hosts.hosts().stream().allMatch(host -> host.api().parts().nodes().all().size() == 4),
        SETTLE_MS,
        "the nodes learn of each other");
    hosts.run(500);
    RaftHost caller = hosts.api("n4");
    hosts.await(caller.destroyGroup("e"));
    hosts.await(caller.finalizeUpgrade());
    createAndFail(caller);
    loseALeaderUnnoticed();
    operate(caller);
    recoverAndDestroy(caller);
    reportAStalledDrain(caller);
    loseANode(caller);
    useTheRegistry(caller);
  }

  private void useTheRegistry(RaftHost caller) {
    hosts.startAll().run(3_000);
    hosts.await(caller.setReadOnly(false));
    hosts.await(call("n4", "n1", "purge", JsonObject.of("id", 1)));
    hosts.await(call("n4", "n1", "registry.check", new JsonObject()));
    hosts.await(call("n4", "n1", "lostGroups", new JsonObject()));
    RaftHost outsider = hosts.api("n2");
    hosts.await(outsider.undrain());
    hosts.await(outsider.createGroup("j", on("n1", "n2", "n3")));
    // One of the two does not lead the registry.
    hosts.await(caller.setReplicaCount("j", 3));
    hosts.await(outsider.setReplicaCount("j", 3));
    hosts.await(new HostBackups(caller).contents(false));
    hosts.await(
        HostedBackups.restore(
            hosts, "n4", "k", on("n1"), HostedBackups.download(hosts, "n4", "j")));
    hosts.await(outsider.destroyGroup("j"));
    hosts.await(outsider.forceDestroyGroup("h"));
  }

  /** These calls need a roster with all its fields. */
  private void reconcile() {
    hosts.await(call("n4", "n1", "heap.collect", new JsonObject()));
    hosts.await(call("n4", "n1", "replica.snapshot", JsonObject.of("group", "l", "identity", 0)));
    hosts.await(hosts.api("n4").createGroup("l", on("n1")));
    hosts.await(hosts.api("n4").createGroup("m", on("n3")));
    hosts.await(hosts.api("n2").rebalance(new DrainOptions().setReplicaCount(2)));
    hosts.await(hosts.api("n4").rebalance());
  }

  private void createAndFail(RaftHost caller) {
    JsonObject overrides = JsonObject.of("watchesMax", 3);
    for (String id : List.of("g", "h", "i")) {
      hosts.await(caller.createGroup(id, on("n1", "n2", "n3").setOverrides(overrides)));
    }
    assertThat(hosts.write("n4", "g").count()).isEqualTo(1);
    assertRejected(hosts, caller.createGroup("g", on("n1")), Reason.GROUP_EXISTS, "'g'");
    assertThat(hosts.failureOf(call("n4", "n1", "later.request", new JsonObject())))
        .isInstanceOf(IllegalStateException.class);
    assertThat(hosts.failureOf(caller.moveReplica("g", "n9", "n1")))
        .isInstanceOf(IllegalArgumentException.class);
    parts("n2")
        .calls()
        .handle(
            untyped("later.request"),
            request ->
                Future.failedFuture(
                    new RaftException.Unknown(RaftException.Unknown.Reason.DEADLINE, "why", "n2")));
    assertThat(hosts.failureOf(call("n4", "n2", "later.request", new JsonObject())))
        .isInstanceOfSatisfying(
            RaftException.Unknown.class, failure -> assertThat(failure.leaderId()).isEqualTo("n2"));
  }

  private void loseALeaderUnnoticed() {
    hosts.require(() -> hosts.isQuiescent("h"), SETTLE_MS, "h quiesces");
    String leader = hosts.leader("h").nodeId();
    Runnable heal =
        hosts
            .traffic()
            .drop(
                sent ->
                    sent.groupId() != null
                        && sent.from().equals(leader)
                        && sent.groupId().equals("h"));
    hosts.await(hosts.api(leader).stopReplica("h"));
    hosts.require(() -> hosts.leader("h") != null, SETTLE_MS, "the followers notice");
    heal.run();
    hosts.await(hosts.api(leader).startReplica("h"));
  }

  private void operate(RaftHost caller) {
    requireOn(hosts, "h", "n1", "n2", "n3");
    String leader = hosts.leader("g").nodeId();
    DrainOptions drain = new DrainOptions().setNodeId(leader);
    assertThat(hosts.await(caller.drain(new DrainOptions(drain).setDryRun(true))).steps())
        .isNotEmpty();
    assertThat(hosts.await(caller.drain(drain)).finished()).isTrue();
    hosts.await(caller.undrain(leader));
    hosts.await(caller.rebalance(new DrainOptions().setDryRun(true)));
    hosts.await(caller.cancelRebalance());

    JsonObject offer = JsonObject.of("leaders", 9, "groups", JsonObject.of("none", 1));
    assertThat(hosts.await(call("n4", "n1", "leaderships", offer)).getJsonObject("refused"))
        .hasSize(1);

    hosts.await(hosts.api("n1").moveReplica("i", "n2", "n4"));
    hosts.await(hosts.api("n2").moveReplica("i", "n4", "n2"));
    requireOn(hosts, "i", "n1", "n2", "n3");
  }

  private void recoverAndDestroy(RaftHost caller) {
    assertThat(hosts.await(caller.listGroups(new GroupFilter())).groups()).hasSize(3);
    hosts.await(caller.destroyGroup("i"));
    GroupPage page = hosts.await(caller.listGroups(new GroupFilter()));
    assertThat(page.groups()).hasSize(2);
    assertThat(page.unreachable()).isEmpty();
    assertRejected(
        hosts, caller.group("i").apply(hosts.nextCommand()), Reason.GROUP_DESTROYED, "i");

    hosts.await(caller.destroyGroup("g"));
    hosts.await(caller.createGroup("g", on("n1", "n2")));
    hosts.await(hosts.api("n2").stopReplica("g"));
    forceRecovery(hosts, "n1");
    hosts.startAll().run(2_000);
    hosts.await(caller.moveReplica("g", "n1", "n2"));
    requireOn(hosts, "g", "n2");
  }

  /** Group g has no other voter than n2, and the offers of h are lost. */
  private void reportAStalledDrain(RaftHost caller) {
    OperatedHosts.leadAll(hosts, "n2");
    Runnable heal = hosts.traffic().drop(sent -> sent.mentions("leaderships"));
    hosts.await(caller.drain(new DrainOptions().setNodeId("n2").setWaitMs(0)));
    hosts.await(call("n4", "n2", "operation.report", duty("DRAIN")));
    assertThat(hosts.await(caller.nodeStatus("n2")).operations().get(0).steps()).hasSize(2);
    heal.run();
    hosts.await(caller.undrain("n2"));

    // Only the registry begins these, so a node must not take them for a drain.
    for (String kind : List.of("DECOMMISSION", "REBALANCE")) {
      JsonObject report = hosts.await(call("n4", "n2", "operation.report", duty(kind)));
      assertThat(report.containsKey("kind")).isFalse();
      Future<JsonObject> begun = call("n4", "n2", "operation.begin", duty(kind));
      assertRejected(hosts, begun, Reason.VERSION_UNSUPPORTED, "finalize");
    }
  }

  private static JsonObject duty(String kind) {
    return JsonObject.of("kind", kind, "node", "n2", "dryRun", false);
  }

  private void loseANode(RaftHost caller) {
    Runnable heal =
        hosts.traffic().drop(sent -> sent.to().equals("n3") && sent.mentions("create.prepare"));
    Future<Void> creation = caller.createGroup("aborted", on("n2", "n3"));
    hosts.require(() -> hosts.host("n2").stores("aborted"), SETTLE_MS, "n2 is prepared");
    JsonObject question = JsonObject.of("group", "aborted", "identity", 0);
    hosts.await(
        call("n1", "n4", "replica.inventory", JsonObject.of("groups", JsonArray.of(question))));
    hosts.host("n3").kill();
    heal.run();
    assertThat(hosts.failureOf(creation)).hasMessageContaining("n3");
    assertThat(holders(hosts, "aborted")).isEmpty();
    assertRejected(hosts, caller.moveReplica("g", "n2", "n3"), Reason.NODE_UNAVAILABLE, "n3");

    hosts.run(21_000);
    hosts.api("n2").advertise("zone", "b");
    DrainOptions empty = new DrainOptions().setNodeId("n2").setWaitMs(0);
    hosts.await(hosts.api("n1").stopReplica("h"));
    hosts.run(3_000);
    hosts.failureOf(caller.decommission(empty));
    hosts.run(3_000);
    assertThat(hosts.await(caller.nodeStatus("n2")).alarms()).hasSize(1);
    assertThat(hosts.await(caller.listGroups(new GroupFilter())).unreachable())
        .containsExactly("n3");
    hosts.await(hosts.api("n1").startReplica("h"));
    assertThat(hosts.await(caller.decommission(new DrainOptions().setNodeId("n2"))).finished())
        .isTrue();
  }
}
