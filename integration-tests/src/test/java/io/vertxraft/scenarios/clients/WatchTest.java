package io.vertxraft.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.WatchUpdate;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WatchTest {
  private static final Buffer A = Buffer.buffer("a");

  private final ApplicationGroup group = new ApplicationGroup();
  private final ScriptedClient remote = new ScriptedClient(group);
  private final RaftClient client = remote.connect(new SessionOptions());
  private final Map<String, Topics> topics = new TreeMap<>();

  /** Records a watch; states appear in brackets. */
  private static final class Reader {
    final List<WatchUpdate> updates = new ArrayList<>();
    final ReadStream<WatchUpdate> stream;
    Throwable failure;
    boolean ended;

    Reader(ReadStream<WatchUpdate> stream) {
      this.stream = stream;
      stream.exceptionHandler(e -> failure = e).endHandler(v -> ended = true).handler(updates::add);
    }

    List<String> seen() {
      return updates.stream()
          .filter(update -> update.data() != null)
          .map(update -> update.isState() ? "[" + update.data() + "]" : update.data().toString())
          .toList();
    }

    long currentIndex() {
      return updates.get(updates.size() - 1).currentIndex();
    }
  }

  private void start(long bufferBytes) {
    group.startAll(id -> topics.computeIfAbsent(id, key -> new Topics(bufferBytes)));
  }

  private Reader started(ReadStream<WatchUpdate> stream) {
    Reader reader = new Reader(stream);
    group.until(() -> !reader.updates.isEmpty());
    return reader;
  }

  private void applyAll(String... commands) {
    group.await(group.node("n1").applyAll(Arrays.stream(commands).map(Buffer::buffer).toList()));
  }

  @Test
  void deliversTheStateAndThenMatchingEventsWithoutWaitingForAPoll() {
    start(10_000);
    group.apply("n1", "a1");
    List<Reader> readers = List.of(started(group.node("n2").watch(A)), started(client.watch(A)));
    group.apply("n1", "b1");
    group.apply("n1", "a2");
    long index = group.node("n1").core().appliedIndex();
    group.until(() -> group.node("n2").core().appliedIndex() >= index);
    group.run(10);
    readers.forEach(reader -> assertThat(reader.seen()).containsExactly("[a1]", "a2"));

    group.await(client.close());
    group.await(group.node("n2").close());
    group.until(() -> readers.stream().allMatch(reader -> reader.ended));
  }

  @Test
  void resumingAfterAnyItemSkipsNoEventOfABatch() {
    start(10_000);
    Reader first = started(client.watch(A));
    applyAll("a1", "b1", "a2");
    group.apply("n1", "a3");
    group.until(() -> first.seen().size() == 4);
    List<WatchUpdate> events = first.updates.stream().filter(WatchUpdate::isEvent).toList();

    Reader inside = new Reader(client.watch(A, events.get(0).currentIndex() + 1));
    Reader after = new Reader(group.node("n3").watch(A, events.get(1).currentIndex() + 1));
    group.run(500);
    assertThat(inside.seen()).containsExactly("a1", "a2", "a3");
    assertThat(after.seen()).containsExactly("a3");
    assertThatIllegalArgumentException().isThrownBy(() -> client.watch(A, 0));
  }

  @Test
  void anIdleWatchAdvancesWhileAPausedOneGetsTheStateAgain() {
    start(500);
    Reader idle = started(client.watch(A));
    Reader paused = started(group.node("n2").watch(A));
    paused.stream.pause();
    group.run(2_000);
    for (int i = 0; i < 40; i++) {
      group.apply("n1", "b" + i);
    }
    group.run(3_000);
    assertThat(idle.currentIndex()).isEqualTo(group.status("n1").getAppliedIndex());
    group.apply("n1", "a1");
    paused.stream.resume();
    group.run(500);
    assertThat(idle.seen()).containsExactly("[]", "a1");
    assertThat(paused.seen()).containsExactly("[]", "[a1]");
  }

  @Test
  void aMemberThatHasLoadedASnapshotAnswersOlderPositionsWithTheState() {
    start(10_000);
    group.apply("n2", "a1");
    group.run(500);
    group.await(group.node("n2").snapshot());
    group.restart("n2", new Topics(10_000));
    assertThat(started(group.node("n2").watch(A, 1)).seen()).containsExactly("[a1]");
    assertThat(started(group.node("n3").watch(A, 1)).seen()).containsExactly("a1");
  }

  @Test
  void continuesOnAnotherMemberWithoutLossOrRepetition() {
    start(10_000);
    Reader reader = started(client.watch(A));
    List<String> expected = new ArrayList<>(List.of("[]"));
    for (int i = 0; i < 4; i++) {
      String leader = group.leader();
      expected.add(group.await(client.apply(Buffer.buffer("a" + i))).toString());
      group.restart(leader, new Topics(10_000));
    }
    group.until(() -> reader.seen().size() >= expected.size());
    assertThat(reader.seen()).isEqualTo(expected);
    assertThat(reader.updates.stream().map(WatchUpdate::index).toList()).isSorted();
  }

  @Test
  void aLaggingMemberGivesNoOldStateAndSendsItsClientsAway() {
    start(10_000);
    Reader early = started(client.watch(A));
    Promise<Void> gate = Promise.promise();
    group.apply("n1", "b0");
    group.run(500);
    topics.get("n3").gate = gate.future();
    group.apply("n1", "b1");
    group.run(500);
    group.apply("n1", "a1");
    group.run(500);
    Reader local = new Reader(group.node("n3").watch(A));
    ClientRequest poll = ClientRequest.watch(early.currentIndex(), 1_000, A);
    assertThat(group.await(group.node("n3").serve(poll)).isMemberUnavailable()).isTrue();
    group.run(15_000);
    assertThat(local.seen()).isEmpty();
    gate.complete();
    group.run(1_000);
    assertThat(local.seen()).containsExactly("[a1]");
  }

  @Test
  void equalWatchesShareOneCallAndEntriesWithoutCommandsCauseNone() {
    start(10_000);
    List<Reader> readers = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      readers.add(new Reader(group.node("n1").watch(A)));
    }
    group.run(100);
    int before = topics.get("n1").checks;
    group.await(group.node("n1").session(new SessionOptions().setKeptMs(300)));
    group.run(3_000);
    assertThat(topics.get("n1").checks).isEqualTo(before);
    group.apply("n1", "a1");
    group.run(100);
    assertThat(topics.get("n1").checks).isEqualTo(before + 1);
    readers.forEach(reader -> assertThat(reader.seen()).containsExactly("[]", "a1"));
  }

  @Test
  void rejectsWatchesBeyondTheLimit() {
    group.options.setWatchesMax(1);
    start(10_000);
    Reader first = started(group.node("n1").watch(A));
    Reader second = started(group.node("n1").watch(A));
    group.until(() -> second.failure != null);
    assertThat(second.failure).hasMessageContaining("watchesMax=1");
    assertThat(first.failure).isNull();
  }

  @Test
  void anExceptionOfTheStateMachineFailsOnlyItsWatch() {
    start(10_000);
    Reader bad = started(client.watch(Buffer.buffer("throw")));
    Reader good = started(client.watch(A));
    group.apply("n1", "a1");
    group.run(500);
    assertThat(bad.failure)
        .hasMessageContaining("IllegalArgumentException")
        .hasMessageNotContaining("no such topic");
    assertThat(good.seen()).containsExactly("[]", "a1");
  }

  @Test
  void eventsBeforeTheRequestedIndexFailTheWatch() {
    group.startAll(
        id ->
            new DelegatingStateMachine(new Topics(1_000)) {
              @Override
              public Changes changes(Buffer query, long fromIndex, int bytesMax) {
                return Changes.of(List.of(new Change(fromIndex - 1, A)));
              }
            });
    Reader reader = started(group.node("n1").watch(A));
    group.apply("n1", "a1");
    group.until(() -> reader.failure != null);
    assertThat(reader.failure).hasMessageContaining("return the events from fromIndex on");
  }
}
