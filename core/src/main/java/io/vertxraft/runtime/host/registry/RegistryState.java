package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The registry's state machine. A command is a JSON array of the operations that {@link
 * RegistryClient} sends, and its reply has one result for each. Every operation may be repeated or
 * delayed. A snapshot has one line of JSON with the version and the roster, and one for each group
 * id.
 *
 * <p>The state is readable from any thread.
 */
public final class RegistryState implements StateMachine {
  private static final int VERSION = 1;
  private static final int CHUNK_BYTES = 64 * 1024;

  /** The names are part of the format. */
  enum Operation {
    BEGIN,
    ENROL,
    SET_STATE,
    READ,
    RESERVE,
    CREATE,
    RELEASE,
    ADVANCE,
    PURGE;

    static Operation of(JsonObject json) {
      return valueOf(json.getString("op"));
    }

    JsonObject with(JsonObject fields) {
      return fields.put("op", name());
    }
  }

  private volatile Roster roster = Roster.NONE;
  private volatile GroupTable table = new GroupTable();

  Roster roster() {
    return roster;
  }

  GroupTable table() {
    return table;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>();
    for (Command command : batch) {
      JsonArray results = new JsonArray();
      for (Object each : new JsonArray(command.payload())) {
        execute((JsonObject) each, command.index());
        results.add(result((JsonObject) each));
      }
      replies.add(results.toBuffer());
    }
    return Future.succeededFuture(replies);
  }

  private void execute(JsonObject op, long index) {
    Operation kind = Operation.of(op);
    if (!roster.exists()) {
      if (kind == Operation.BEGIN) {
        Roster first = Roster.fromJson(op.getJsonObject(KnownCluster.ROSTER));
        roster = first.with(first.cluster(), Roster.ACCEPTED + 1, first.nodes());
      }
      return;
    }
    String groupId = op.getString("group");
    switch (kind) {
      case BEGIN, READ -> {}
      case ENROL -> enrol(Roster.address(op));
      case SET_STATE -> setState(op);
      case RESERVE -> {
        if (roster.isComplete()) {
          table.reserve(groupId, op.getLong("identity"), index);
        }
      }
      case CREATE ->
          create(groupId, GroupCharter.fromJson(op.getJsonObject("charter")), op.getLong("ticket"));
      case RELEASE -> table.release(groupId, op.getLong("identity"));
      case ADVANCE, PURGE -> {
        List<Registration> facts = facts(op);

        // The replicas of such a group do not know what has happened to it.
        long purged =
            facts.stream()
                .filter(
                    fact ->
                        (kind == Operation.PURGE || fact.phase() == Phase.REPLACED)
                            && table.isNews(groupId, fact))
                .count();
        facts.forEach(fact -> table.advance(groupId, fact));
        publish(roster.nodes(), roster.awaited(), roster.purges() + purged);
      }
    }
  }

  private static List<Registration> facts(JsonObject op) {
    List<Registration> facts = new ArrayList<>(List.of(Registration.fromJson(op)));
    for (Object former : op.getJsonArray("former", new JsonArray())) {
      facts.add(new Registration(((Number) former).longValue(), Phase.REPLACED, null));
    }
    return facts;
  }

  /** Returns whether an operation reports only what is known, and so needs no log entry. */
  boolean knows(JsonObject op) {
    return switch (Operation.of(op)) {
      case ADVANCE ->
          facts(op).stream().noneMatch(fact -> table.isNews(op.getString("group"), fact));
      case ENROL -> {
        Member member = Roster.address(op);
        Roster.Node known = roster.nodes().get(member.getNodeId());
        yield known != null
            && known.member().equals(member)
            && !roster.awaited().contains(member.getNodeId());
      }
      default -> false;
    };
  }

  JsonObject result(JsonObject op) {
    return op.containsKey("group")
        ? table.status(op.getString("group"), op.getLong("identity"), roster.isComplete()).toJson()
        : new JsonObject();
  }

  private void create(String groupId, GroupCharter charter, long ticket) {
    if (charter.founderIds().stream().anyMatch(roster::excludes)) {
      table.release(groupId, charter.identity());
    } else if (table.create(groupId, charter, ticket)) {
      charter.founders().stream()
          .filter(founder -> roster.state(founder.id()) == null)
          .forEach(founder -> enrol(GroupCharter.node(founder)));
    }
  }

  private void enrol(Member member) {
    Roster.Node known = node(member);
    put(new Roster.Node(member, known.state(), known.changes()), true);
  }

  private void setState(JsonObject op) {
    Roster.Node known = node(Roster.address(op));
    Roster.State state = Roster.State.valueOf(op.getString("state"));
    if (known.changes() == op.getLong("changes")) {
      put(new Roster.Node(known.member(), state, known.changes() + 1), state == Roster.State.LEFT);
    }
  }

  private Roster.Node node(Member member) {
    return roster
        .nodes()
        .getOrDefault(member.getNodeId(), new Roster.Node(member, Roster.State.ACTIVE, 0));
  }

  private void put(Roster.Node node, boolean endsWait) {
    String nodeId = node.member().getNodeId();
    Map<String, Roster.Node> nodes = new TreeMap<>(roster.nodes());
    nodes.put(nodeId, node);
    publish(
        nodes,
        roster.awaited().stream().filter(id -> !endsWait || !id.equals(nodeId)).toList(),
        roster.purges());
  }

  private void publish(Map<String, Roster.Node> nodes, List<String> awaited, long purges) {
    // A catalogue that is still to come may show that one of two groups has ended.
    List<String> duplicates = awaited.isEmpty() ? table.duplicates() : List.of();
    if (!nodes.equals(roster.nodes())
        || !awaited.equals(roster.awaited())
        || purges != roster.purges()
        || !duplicates.equals(roster.duplicates())) {
      roster =
          new Roster(
              roster.cluster(),
              roster.generation(),
              roster.registry(),
              roster.version() + 1,
              nodes,
              awaited,
              purges,
              duplicates);
    }
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Buffer head =
        JsonObject.of("version", VERSION, KnownCluster.ROSTER, roster.toJson()).toBuffer();
    Promise<Void> saved = Promise.promise();
    write(
        writer.file(SnapshotWriter.STATE_FILE),
        Buffer.buffer().appendBuffer(head),
        table.rows(),
        saved);
    return saved.future();
  }

  /** Encodes one chunk at a time, because other replicas share the event loop. */
  private static void write(
      WriteStream<Buffer> file, Buffer chunk, Iterator<JsonObject> rows, Promise<Void> saved) {
    while (rows.hasNext() && chunk.length() < CHUNK_BYTES) {
      chunk.appendString("\n").appendBuffer(rows.next().toBuffer());
    }
    if (rows.hasNext()) {
      file.write(chunk)
          .onComplete(written -> write(file, Buffer.buffer(), rows, saved), saved::fail);
    } else {
      file.end(chunk.appendString("\n")).onComplete(saved);
    }
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    GroupTable loaded = new GroupTable();
    JsonObject head = new JsonObject();
    RecordParser lines =
        RecordParser.newDelimited(
            "\n",
            (Buffer line) -> {
              if (head.isEmpty()) {
                ReplicaRecord.requireVersion(
                    "registry", head.mergeIn(new JsonObject(line)), VERSION);
              } else {
                loaded.load(new JsonObject(line));
              }
            });
    Promise<Void> read = Promise.promise();
    reader
        .file(SnapshotWriter.STATE_FILE)
        .exceptionHandler(read::tryFail)
        .endHandler(read::tryComplete)
        .handler(lines);
    return read.future()
        .map(
            done -> {
              table = loaded;
              roster = Roster.fromJson(head.getJsonObject(KnownCluster.ROSTER));
              return null;
            });
  }
}
