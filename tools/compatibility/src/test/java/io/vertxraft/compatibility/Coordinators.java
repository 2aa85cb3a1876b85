package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static io.vertxraft.compatibility.Calls.retried;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.LockOptions;
import io.vertxraft.coordination.PutOptions;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.coordinator.CoordinatorAccess;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.harness.FreePorts;
import java.util.Arrays;
import java.util.List;

/** Coordinators. Snapshot and log each have one of everything, named after their part. */
final class Coordinators extends Servers {
  static final List<String> PARTS = List.of("snapshot", "log");

  private static final String CLUSTER = CoordinationOptions.DEFAULT_CLUSTER_NAME;
  private static final long DUE_MS = 1_700_000_000_000L;

  private final int voterPort = FreePorts.next();

  Coordinators() {
    super("coordinator/", CoordinatorAccess.program());
  }

  RaftNode node() {
    return servers.get("n1").node();
  }

  CoordinationOptions options(String nodeName) {
    return new CoordinationOptions(JsonObject.of("members", members()))
        .setNodeName(nodeName)
        .setStopTimeoutMs(500)
        .setSessionTimeoutMs(Sessions.KEPT_MS)
        .setCallTimeoutMs(120_000)
        .setLeaveTimeoutMs(100);
  }

  /** Calls n1 directly: a gRPC client would discover the ports of the recording, and try them. */
  Coordination connect(CoordinationOptions options) {
    RaftNode node = node();
    ClientChannel channel =
        new ClientChannel() {
          @Override
          public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
            return node.serve(request);
          }

          @Override
          public Future<Void> close() {
            return Future.succeededFuture();
          }
        };
    return CoordinationImpl.owning(vertx, CoordinationHost.create(options, false, any -> channel));
  }

  /** Replaces the coordinator n3 by a node with an embedded voter and an operations port. */
  Coordination embedVoter() {
    stop(List.of("n3"));
    CoordinationOptions options =
        options("later").setVoterId("n3").setDirectory(data("n3").toString());
    options.setConsole(JsonObject.of("port", voterPort, "actions", true));
    configure(options.getRaft(), options.getTransport());
    Coordination node = connect(options);
    result(node.voter());
    announce("n3");
    new Http(voterPort).get("/health");
    return node;
  }

  void closeVoter(Coordination node) {
    withdraw("n3");
    result(node.close());
  }

  @Override
  boolean hasStableChecksum() {
    return false;
  }

  @Override
  JsonArray write() throws Exception {
    Coordination web = connect(options("web"));
    Coordination standby = connect(options("standby"));
    Administration administration = new Administration(node());
    result(administration.setLimits(1 << 24, 77));
    eventually(() -> result(administration.setQuota(CLUSTER, null, 1 << 22)));
    // Tokens beyond 32 bits.
    result(administration.bumpRevision(5_000_000_000L));
    JsonObject inSnapshot = writePart("snapshot", web, standby);
    startingTimers();
    result(map(web, "snapshot").put("soon", "expires", new PutOptions().setTtlMs(SOON_MS)));
    snapshot();
    JsonObject inLog = writePart("log", web, standby);
    result(map(web, "log").put("soon", "expires", new PutOptions().setTtlMs(SOON_MS)));
    result(map(web, "snapshot").remove("removed-in-log"));
    result(web.counter("snapshot").addAndGet(1_000));
    result(administration.bumpRevision(1_000));
    return JsonArray.of(inSnapshot, inLog);
  }

  static CoordinationMap<String, String> map(Coordination client, String name) {
    return client.map(name, Codec.string(), Codec.string());
  }

  private JsonObject writePart(String part, Coordination web, Coordination standby) {
    result(result(web.lock(part + "-released", 60_000)).release());
    CoordinationLock held =
        result(web.lock(part + "-held", new LockOptions().setTimeoutMs(60_000)));
    result(web.election(part).campaign());
    eventually(() -> assertThat(result(web.election(part).leader())).isNotNull());
    result(standby.election(part).campaign());
    result(web.singleton(part, () -> new VerticleBase() {}));
    result(web.counter(part).addAndGet(-42));
    CoordinationMap<String, String> map = map(web, part);
    result(map.put("größe ☃", "first"));
    result(map.put("größe ☃", "second"));
    result(map.put("removed-in-log", ""));
    result(map.put("later", "has a TTL", new PutOptions().setTtlMs(Sessions.KEPT_MS)));
    result(map.whileHeld(held).put("guarded", "under a lock"));
    result(map.put("ephemeral", "of web", new PutOptions().setEphemeral(true)));
    result(new Administration(node()).setQuota(CLUSTER, part, 1 << 20));

    JsonObject session = writeClusteredNode(part);
    standby.lock(part + "-contended", Sessions.KEPT_MS);
    eventually(() -> assertThat(holder(part + "-contended").getLong("waiting")).isEqualTo(1));
    return session;
  }

  /** Sends what a cluster manager and a job runner would, without waiting for a schedule. */
  private JsonObject writeClusteredNode(String part) {
    JsonObject session = Sessions.open(node());
    apply(session, new Op.Hello(CLUSTER, part + "-id", part + "-node", true));
    apply(session, new Op.NodeInfo(Bytes.of("info of " + part)));
    apply(session, new Op.Register(List.of(new Registration(part, 7))));
    apply(session, new Op.Lock(LockKind.LOCK, part + "-contended", 1, true, 0));
    apply(session, new Op.Lock(LockKind.LOCK, part + "-delayed", 2, true, Sessions.KEPT_MS));
    long token = apply(session, new Op.Claim(part + "-done", DUE_MS, false, false));
    apply(session, new Op.Done(part + "-done", token));
    apply(session, new Op.Claim(part + "-running", DUE_MS, true, false));
    writeRuns(session, part);
    Op.Put put =
        new Op.Put(part, Bytes.of("of-node"), Bytes.of("ephemeral"), 0, Condition.ALWAYS, false);
    apply(session, new Op.Bound(true, null, LockKind.LOCK, 0, put));
    apply(session, new Op.Add(part, 2));
    return session;
  }

  /** Leaves a job with finished runs and a request, and one whose run is told to stop. */
  private void writeRuns(JsonObject session, String part) {
    String job = part + "-history";
    long dueMs = DUE_MS;
    for (JobOutcome outcome : List.of(JobOutcome.SUCCEEDED, JobOutcome.FAILED)) {
      long token = startRun(session, job, dueMs);
      String failure = outcome == JobOutcome.FAILED ? "größe ☃" : null;
      apply(session, new Op.FinishRun(job, token, outcome, true, failure));
      dueMs += 60_000;
    }
    apply(session, new Op.RequestRun(CLUSTER, job, dueMs));
    long token = startRun(session, part + "-stopping", DUE_MS);
    apply(session, new Op.EndRun(CLUSTER, part + "-stopping", token));
  }

  private long startRun(JsonObject session, String job, long dueMs) {
    Op.Claim claim = new Op.Claim(job, dueMs, false, false);
    return apply(session, new Op.StartRun(claim, "0 * * * * ? UTC", dueMs == DUE_MS));
  }

  private long apply(JsonObject session, Op op) {
    return Protocol.decodeReplies(Sessions.apply(node(), session, Protocol.encode(List.of(op))))
        .get(0)
        .value();
  }

  /** Returns the console's row of a lock, or fails if the lock is free. */
  JsonObject holder(String name) {
    return rows("n1", "holders").stream()
        .filter(row -> row.getString("name").equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError(name + " is free"));
  }

  List<String> keys(String map) {
    return items("n1", new Query.Entries(CLUSTER, map, Bytes.EMPTY, true)).stream()
        .map(entry -> entry.key().text())
        .toList();
  }

  private List<JsonObject> rows(String id, String table) {
    JsonObject page = http(id).get("/raft/api/v1/tables/" + table).json();
    return Cluster.objects(page, "rows").stream().map(row -> row.getJsonObject("values")).toList();
  }

  /** Reads without a client, whose session would change the state. */
  @Override
  JsonObject readData(String id) {
    JsonObject data = new JsonObject();
    for (String part : PARTS) {
      Query<Views.Entry> soon = new Query.Get(CLUSTER, part, Bytes.of("soon"));
      eventually(() -> assertThat(items(id, soon)).as("expired entries of %s", part).isEmpty());
    }
    JsonArray items = new JsonArray();
    for (String part : PARTS) {
      for (Views.Entry entry : items(id, new Query.Entries(CLUSTER, part, Bytes.EMPTY, false))) {
        items.add(line("entry", part, entry.key().text(), entry.value().text(), entry.version()));
      }
      items.add(line("counter", part, items(id, new Query.Counter(CLUSTER, part))));
      for (Views.Subscriber consumer : items(id, new Query.Address(CLUSTER, part))) {
        items.add(line("consumer", part, consumer.nodeId(), consumer.seq()));
      }
    }
    for (Views.Holder lock : items(id, new Query.Holders(null, null))) {
      String holder = line(lock.nodeName(), lock.token(), lock.sinceMs(), lock.waiting());
      items.add(line(lock.kind().word(), lock.name(), holder));
    }
    for (Views.Job job : items(id, new Query.Jobs(null, null))) {
      String runs = line(job.doneMs(), job.claimedMs(), job.nodeName(), job.token());
      items.add(line("job", job.name(), runs));
    }
    for (Views.Node node : items(id, new Query.Nodes(null, null))) {
      String session = line(node.sessionId(), node.clustered(), node.info(), node.revision());
      items.add(line("node", node.nodeName(), node.nodeId(), session));
    }
    for (Views.MapSize map : items(id, new Query.Maps(null, null))) {
      items.add(line("map", map.name(), map.entries(), map.bytes()));
    }
    Views.Summary totals = items(id, new Query.Summary()).get(0);
    items.add(line("size", totals.records(), totals.stateBytes()));
    items.add(line("limits", totals.limits().stateBytesMax(), totals.limits().waitersMax()));
    return data.put("revision", totals.revision())
        .put("items", items)
        .put("format1", readFormat1(id));
  }

  /** Returns the format version, and the kinds of data that version 1 has added. */
  private JsonArray readFormat1(String id) {
    JsonArray items = new JsonArray();
    items.add(line("format", items(id, new Query.History(0)).get(0).formatVersion()));
    for (Views.Amount quota : items(id, new Query.Quotas(null))) {
      items.add(line("quota", quota.name(), quota.value()));
    }
    for (Views.Owner owner : items(id, new Query.Owners())) {
      items.add(line("ephemeral", owner.node().nodeName(), owner.entries(), owner.maps()));
    }
    for (Views.Runs job : items(id, new Query.Runs(null, null))) {
      items.add(line("schedule", job.job(), job.schedule(), job.requestedMs()));
      for (Views.Run run : job.runs()) {
        // The duration of an unfinished run may depend on the time.
        boolean ended = !List.of(JobOutcome.RUNNING, JobOutcome.STOPPING).contains(run.outcome());
        String end = line(run.outcome(), ended ? run.durationMs() : "-", run.failure());
        items.add(line("run", job.job(), run.timeMs(), run.token(), run.nodeName(), end));
      }
    }
    return items;
  }

  private <T> List<T> items(String id, Query<T> query) {
    Administration group = new Administration(servers.get(id).node());
    return retried(() -> result(group.readAll(Consistency.LINEARIZABLE, query)).items());
  }

  private static String line(Object... words) {
    return String.join(" ", Arrays.stream(words).map(String::valueOf).toList());
  }
}
