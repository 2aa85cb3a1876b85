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
import io.vertxraft.runtime.format.EarlierHosts;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.wire.RegistryOperation;
import io.vertxraft.runtime.host.wire.RegistryOperation.Advance;
import io.vertxraft.runtime.host.wire.RegistryOperation.Begin;
import io.vertxraft.runtime.host.wire.RegistryOperation.Create;
import io.vertxraft.runtime.host.wire.RegistryOperation.Declare;
import io.vertxraft.runtime.host.wire.RegistryOperation.Describe;
import io.vertxraft.runtime.host.wire.RegistryOperation.Enrol;
import io.vertxraft.runtime.host.wire.RegistryOperation.OnGroup;
import io.vertxraft.runtime.host.wire.RegistryOperation.Purge;
import io.vertxraft.runtime.host.wire.RegistryOperation.Release;
import io.vertxraft.runtime.host.wire.RegistryOperation.Reserve;
import io.vertxraft.runtime.host.wire.RegistryOperation.SetRebalance;
import io.vertxraft.runtime.host.wire.RegistryOperation.SetState;
import io.vertxraft.runtime.host.wire.RegistryOperation.Want;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The registry's state machine. A command is a JSON array of {@link RegistryOperation}s, and its
 * reply has one result for each. A snapshot has one line of JSON with the version and the roster,
 * and one for each group id.
 *
 * <p>Format version 1 adds the {@link Intent} and the numbers of replicas. The state records none
 * of that under version 0, so replicas of earlier releases stay equal. Version 2 likewise adds the
 * {@link Rebalance}.
 *
 * <p>The state is readable from any thread.
 */
public final class RegistryState implements StateMachine {
  private static final int VERSION = 1;
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final String ROSTER = "roster";

  private volatile Roster roster = Roster.NONE;
  private volatile GroupTable table = new GroupTable();

  Roster roster() {
    return roster;
  }

  GroupTable table() {
    return table;
  }

  @Override
  public int formatVersion() {
    return 2;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>();
    for (Command command : batch) {
      List<Optional<IdStatus>> results = new ArrayList<>();
      for (RegistryOperation each : RegistryOperation.decode(new JsonArray(command.payload()))) {
        execute(each, command.index(), command.formatVersion());
        results.add(result(each));
      }
      replies.add(RegistryOperation.encodeResults(results).toBuffer());
    }
    return Future.succeededFuture(replies);
  }

  private void execute(RegistryOperation operation, long index, int format) {
    boolean hasIntent = EarlierHosts.recordsIntent(format);
    if (!roster.exists() && operation instanceof Begin begin) {
      Roster first = begin.roster();
      roster =
          first
              .with(first.cluster(), Roster.ACCEPTED + 1, first.nodes())
              .with(hasIntent ? inFormat(first.intent(), format) : Intent.NONE);
    } else if (roster.exists()) {
      if (hasIntent) {
        record(operation, format);
      }
      execute(operation, index);
    }
  }

  private static Intent inFormat(Intent intent, int format) {
    Rebalance latest = Objects.requireNonNullElse(intent.rebalance(), Rebalance.NONE);
    return intent.recorded(true).with(EarlierHosts.recordsRebalances(format) ? latest : null);
  }

  private void record(RegistryOperation operation, int format) {
    Intent intent = inFormat(roster.intent(), format);
    if (operation instanceof Describe node) {
      intent = intent.with(node.nodeId(), node.zone(), node.isDrained());
    } else if (operation instanceof Declare declare) {
      intent = intent.with(declare.store());
    } else if (operation instanceof Want want) {
      table.want(want.group().groupId(), want.group().identity(), want.replicas(), want.replaces());
    } else if (operation instanceof SetRebalance change
        && intent.isReconciled()
        && change.next().changes() == intent.rebalance().changes() + 1) {
      intent = intent.with(change.next());
      table.raise(change.replicas());
    }
    if (!intent.equals(roster.intent())) {
      roster = roster.with(roster.cluster(), roster.version() + 1, roster.nodes()).with(intent);
    }
  }

  private void execute(RegistryOperation operation, long index) {
    if (operation instanceof Enrol enrol) {
      enrol(enrol.node());
    } else if (operation instanceof SetState change) {
      setState(change);
    } else if (operation instanceof Reserve reserve && roster.isComplete()) {
      table.reserve(reserve.group().groupId(), reserve.group().identity(), index);
    } else if (operation instanceof Create create) {
      create(create.groupId(), create.charter(), create.ticket());
    } else if (operation instanceof Release release) {
      table.release(release.group().groupId(), release.group().identity());
    } else if (operation instanceof Advance advance) {
      advance(advance.groupId(), facts(advance), false);
    } else if (operation instanceof Purge purge) {
      advance(purge.group().groupId(), List.of(Registration.ended(purge.group().identity())), true);
    }
  }

  private void advance(String groupId, List<Registration> facts, boolean isPurge) {
    // The replicas of such a group do not know what has happened to it.
    long purged =
        facts.stream()
            .filter(
                fact -> (isPurge || fact.phase() == Phase.REPLACED) && table.isNews(groupId, fact))
            .count();
    facts.forEach(fact -> table.advance(groupId, fact));
    publish(roster.nodes(), roster.awaited(), roster.purges() + purged);
  }

  private static List<Registration> facts(Advance advance) {
    List<Registration> facts = new ArrayList<>(List.of(advance.reached()));
    advance.former().forEach(former -> facts.add(new Registration(former, Phase.REPLACED, null)));
    return facts;
  }

  /** Returns whether an operation reports only what is known, and so needs no log entry. */
  boolean knows(RegistryOperation operation) {
    if (operation instanceof Enrol enrol) {
      String nodeId = enrol.node().getNodeId();
      Roster.Node known = roster.nodes().get(nodeId);
      return known != null
          && known.member().equals(enrol.node())
          && !roster.awaited().contains(nodeId);
    }
    return operation instanceof Advance advance
        && facts(advance).stream().noneMatch(fact -> table.isNews(advance.groupId(), fact));
  }

  Optional<IdStatus> result(RegistryOperation operation) {
    return operation instanceof OnGroup named
        ? Optional.of(
            table.status(named.group().groupId(), named.group().identity(), roster.isComplete()))
        : Optional.empty();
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

  private void setState(SetState change) {
    Roster.Node known = node(change.node());
    Roster.State state = change.state();
    if (known.changes() == change.changes()) {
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
              duplicates,
              roster.intent());
    }
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Buffer head = JsonObject.of("version", VERSION, ROSTER, roster.toJson()).toBuffer();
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
              roster = Roster.fromJson(head.getJsonObject(ROSTER));
              return null;
            });
  }
}
