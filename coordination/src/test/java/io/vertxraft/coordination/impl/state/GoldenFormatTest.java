package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The bytes in logs, messages and snapshots. A later release must read these files as they are; for
 * a new format version, write new ones with {@code -Dgolden.update=true}.
 */
class GoldenFormatTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/golden");
  private static final Bytes KEY = Bytes.of("tea");
  private static final List<Registration> CONSUMERS =
      List.of(new Registration("news", 1), new Registration("news", 2));

  private final Replica replica = new Replica();
  private final StringBuilder transcript = new StringBuilder();

  private void note(String what, Buffer bytes) {
    transcript
        .append(what)
        .append(' ')
        .append(HexFormat.of().formatHex(bytes.getBytes()))
        .append('\n');
  }

  private void apply(long session, Op... ops) {
    for (Op op : ops) {
      replica.timeMs += 10;
      Buffer command = Protocol.encode(List.of(op));
      assertThat(Protocol.decode(command)).containsExactly(op);
      note(op.getClass().getSimpleName(), command);
      note("  reply", replica.raw(session, command));
    }
  }

  @BeforeEach
  void applyEveryOperation() {
    apply(1, new Op.Hello("c", "id1", "één", true), new Op.NodeInfo(Bytes.of("host:1")));
    apply(2, new Op.Hello("c", "id2", "two", false));
    apply(
        3, new Op.Hello("c", "id3", "three", true), new Op.Lock(LockKind.LOCK, "d", 1, true, 900));
    replica.endSession(3);
    apply(
        1,
        new Op.Lock(LockKind.SINGLETON, "s", 1, true, 0),
        new Op.Register(CONSUMERS),
        new Op.Unregister(CONSUMERS.subList(0, 1)),
        new Op.Add("n", -5),
        new Op.CompareAndSet("n", -5, 300),
        new Op.Put("m", KEY, Bytes.of("1"), 0, Condition.ABSENT, false),
        new Op.Put("m", KEY, Bytes.of("2"), 60_000, Condition.equalTo(Bytes.of("1")), true),
        new Op.Put("gone", KEY, KEY, 0, Condition.ALWAYS, false),
        new Op.Remove("gone", Bytes.EMPTY, Condition.PRESENT, true),
        new Op.Clear("gone"),
        new Op.Claim("j", 1_000, false, false));
    apply(
        1,
        new Op.Done("j", replica.summary().revision()),
        new Op.Claim("j", 2_000, true, false),
        new Op.Lock(LockKind.LOCK, "bad", 2, false, -1));
    apply(
        2,
        new Op.Lock(LockKind.SINGLETON, "s", 1, true, 0),
        new Op.Lock(LockKind.ELECTION, "e", 2, false, 0),
        new Op.Cancel(2),
        new Op.Unlock(2));
    apply(
        0,
        new Op.Release("c", LockKind.SINGLETON, "s", 0),
        new Op.ForgetJob("c", "j"),
        new Op.SetLimits(new Limits(1 << 20, 50)),
        new Op.BumpRevision(1_000));
  }

  private static Buffer golden(String name, Buffer actual) throws IOException {
    Path file = DIRECTORY.resolve(name);
    if (Boolean.getBoolean("golden.update")) {
      Files.createDirectories(DIRECTORY);
      Files.write(file, actual.getBytes());
    }
    return Buffer.buffer(Files.readAllBytes(file));
  }

  @Test
  void commandsRepliesQueriesAndEventsKeepTheirBytes() throws IOException {
    Query.Feed feed = new Query.Feed("c", 1, true, true, List.of(Query.Feed.Prefix.ALL));
    for (Query<?> query :
        List.<Query<?>>of(
            new Query.Get("c", "m", KEY),
            new Query.Entries("c", "m", Bytes.of("t"), true),
            new Query.Counter("c", "n"),
            new Query.Address("c", "news"),
            new Query.Nodes("c", null),
            new Query.Holders(null, null),
            new Query.Maps(null, "m"),
            new Query.Jobs(null, null),
            new Query.Grants(1),
            new Query.Summary(),
            feed)) {
      assertThat(Query.read(new In(query.encode(null)))).isEqualTo(query);
      note(query.getClass().getSimpleName(), query.encode(null));
      note("  page", replica.machine.query(query.encode(null)).result());
    }
    Set<Class<?>> kinds = new HashSet<>();
    for (Change change : replica.machine.changes(feed.encode(null), 1, 1 << 20).events()) {
      Event event = Event.read(new In(change.data()));
      kinds.add(event.getClass());
      note(event.getClass().getSimpleName(), change.data());
    }
    transcript.append("checksum ").append(replica.machine.stateChecksum().result()).append('\n');

    assertThat(kinds).containsExactlyInAnyOrder(Event.class.getPermittedSubclasses());
    assertThat(transcript.toString())
        .isEqualToNormalizingNewlines(
            golden("protocol-1.txt", Buffer.buffer(transcript.toString())).toString());
  }

  @Test
  void aSnapshotKeepsItsBytesAndLoadsFromChunksOfAnySize() throws IOException {
    Buffer file = golden("snapshot-1.bin", replica.machine.snapshotBytes());
    SnapshotFormat.Parser parser = new SnapshotFormat.Parser();

    for (int i = 0; i < file.length(); i++) {
      parser.accept(file.slice(i, i + 1));
    }

    assertThat(replica.machine.snapshotBytes()).isEqualTo(file);
    assertThat(parser.end().checksum()).isEqualTo(replica.machine.stateChecksum().result());
  }

  private void applyDataOperationsOfFormat1() {
    apply(
        0,
        new Op.Raise(5_000, 1_800_000_000_000L),
        new Op.SetQuota("c", null, 1 << 30),
        new Op.SetQuota("c", "m", 9_000),
        new Op.SetLimits(new Limits(1 << 30, 0)),
        new Op.ForgetCluster("former"));
    apply(4, new Op.Hello("c", "id4", "four", false));
    apply(4, new Op.Lock(LockKind.ELECTION, "e", 1, false, 0));
    long token = replica.read(new Query.Holders("c", "e")).get(0).token();
    Op.Put put = new Op.Put("own", KEY, KEY, 0, Condition.ALWAYS, false);
    apply(
        4,
        new Op.Bound(true, "e", LockKind.ELECTION, token, put),
        new Op.Bound(
            false, "e", LockKind.ELECTION, 1, new Op.Remove("own", KEY, Condition.ALWAYS, false)),
        new Op.Unlock(0));
  }

  private void applyJobOperationsOfFormat1() {
    long dueMs = 0;
    for (JobOutcome outcome :
        List.of(
            JobOutcome.SUCCEEDED,
            JobOutcome.FAILED,
            JobOutcome.TIMED_OUT,
            JobOutcome.ENDED,
            JobOutcome.SKIPPED,
            JobOutcome.INTERRUPTED)) {
      apply(4, new Op.StartRun(new Op.Claim("k", ++dueMs, false, false), "first", false));
      apply(
          4,
          new Op.FinishRun(
              "k", replica.summary().revision(), outcome, true, dueMs == 2 ? "broken" : null));
    }
    apply(
        4,
        new Op.RequestRun("c", "k", 77),
        new Op.StartRun(new Op.Claim("k", 50, true, true), "second", true),
        new Op.EndRun("c", "k", 0),
        new Op.RequestRun("c", "k", 88));
  }

  /** Leaves a map in its second generation, while the first is not deleted yet. */
  private void clearLargeMap() {
    for (int i = 0; i <= Generations.SLICE_ENTRIES; i++) {
      replica.apply(4, new Op.Put("l", Bytes.of("" + i), Bytes.EMPTY, 0, Condition.ALWAYS, false));
    }
    replica.raw(
        4,
        Protocol.encode(
            List.of(new Op.Clear("l"), new Op.Put("l", KEY, KEY, 0, Condition.ALWAYS, false))));
  }

  @Test
  void formatVersion1KeepsItsBytes() throws IOException {
    transcript.setLength(0);
    long from = replica.index + 1;
    replica.formatVersion = 1;
    replica.term++;
    applyDataOperationsOfFormat1();
    applyJobOperationsOfFormat1();
    Query.Feed feed =
        new Query.Feed(
            "c",
            4,
            true,
            true,
            List.of(Query.Feed.Prefix.ALL, new Query.Feed.Prefix(Protocol.LEADERS, Bytes.EMPTY)));
    for (Change change : replica.machine.changes(feed.encode(null), from, 1 << 20).events()) {
      note(Event.read(new In(change.data())).getClass().getSimpleName(), change.data());
    }
    clearLargeMap();
    for (Query<?> query :
        List.<Query<?>>of(
            new Query.History(4_000),
            new Query.Counters(null),
            new Query.Quotas("c"),
            new Query.Owners(),
            new Query.Inspect(new Query.Get("c", "own", KEY)),
            new Query.Entries("c", Protocol.LEADERS, Protocol.leaderKey("e"), false),
            new Query.Entries("c", "l", Bytes.EMPTY, false),
            new Query.Jobs(null, null),
            new Query.Runs("c", null))) {
      assertThat(Query.read(new In(query.encode(null)))).isEqualTo(query);
      note(query.getClass().getSimpleName(), query.encode(null));
      note("  page", replica.machine.query(query.encode(null)).result());
    }
    transcript.append("checksum ").append(replica.machine.stateChecksum().result()).append('\n');
    Buffer file = golden("snapshot-2.bin", replica.machine.snapshotBytes());
    SnapshotFormat.Parser parser = new SnapshotFormat.Parser();
    parser.accept(file);

    assertThat(transcript.toString())
        .isEqualToNormalizingNewlines(
            golden("protocol-2.txt", Buffer.buffer(transcript.toString())).toString());
    assertThat(Op.OfFormat1.class.getPermittedSubclasses())
        .allMatch(op -> transcript.indexOf(op.getSimpleName() + " ") >= 0);
    assertThat(replica.machine.snapshotBytes()).isEqualTo(file);
    assertThat(parser.end().checksum()).isEqualTo(replica.machine.stateChecksum().result());
    assertThat(parser.end().image().records().keySet().stream().map(Key::table).distinct())
        .containsExactlyInAnyOrder(Key.Table.values());
  }

  @Test
  void foreignNewerAndTruncatedSnapshotsAreRefused() {
    Buffer file = replica.machine.snapshotBytes();

    assertThatThrownBy(() -> CoordinationStateMachine.restore(file.copy().setInt(0, 1), 1))
        .hasMessageContaining("not written by a coordination voter");
    assertThatThrownBy(() -> CoordinationStateMachine.restore(file.copy().setByte(5, (byte) 3), 1))
        .hasMessageContaining("format version is 3, expected 1 to 2");
    for (int length = 0; length < file.length(); length++) {
      Buffer part = file.slice(0, length);
      assertThatThrownBy(() -> CoordinationStateMachine.restore(part, 1))
          .hasMessageContaining("truncated");
    }
  }
}
