package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches across gaps, slow readers and lost sessions, in virtual time. */
@Tag("integration")
class WatchesTest {
  private final SimGroup group = new SimGroup();

  /** Applies the changes, and checks that no key goes back. */
  private static final class View implements MapWatcher.Sink {
    final Map<Bytes, Bytes> entries = new TreeMap<>();
    final Map<Bytes, Long> versions = new TreeMap<>();
    final List<String> log = new ArrayList<>();
    boolean wentBack;
    boolean full;

    @Override
    public void changed(Bytes key, Bytes value, long version) {
      Long before = versions.put(key, version);
      wentBack |= before != null && before >= version;
      entries.compute(key, (same, old) -> value);
      log.add(key + "=" + value);
    }

    @Override
    public boolean isFull() {
      return full;
    }
  }

  private static Op put(String key, String value) {
    return new Op.Put("m", Bytes.of(key), Bytes.of(value), 0, Condition.ALWAYS, false);
  }

  private static Op remove(String key) {
    return new Op.Remove("m", Bytes.of(key), Condition.ALWAYS, false);
  }

  private Map<Bytes, Bytes> state() {
    Map<Bytes, Bytes> state = new TreeMap<>();
    group
        .read(new Query.Entries("default", "m", Bytes.EMPTY, false))
        .forEach(entry -> state.put(entry.key(), entry.value()));
    return state;
  }

  @Test
  void otherWatchesAndAFailoverCostNoChange() {
    SimGroup.Node writer = group.join("writer");
    SimGroup.Node reader = group.join("reader");
    View view = new View();
    reader.on(client -> client.watch("m", Bytes.of("k"), view));
    group.run(100);
    List<String> expected = new ArrayList<>();

    for (int i = 0; i < 2 * Query.Feed.PREFIXES_MAX; i++) {
      writer.submit(put("k", "" + i));
      writer.submit(put("unwatched", "" + i));
      expected.add("k=" + i);
      Bytes prefix = Bytes.of("other" + i);
      reader.on(client -> client.watch("m", prefix, new View()));
      group.run(3);
      if (i == 40) {
        group.crash(group.leader().nodeId());
      }
    }
    writer.submit(new Op.Clear("m"));
    expected.add("k=null");
    group.run(10_000);

    assertThat(view.log).isEqualTo(expected);
  }

  @Test
  void afterALostSessionOnlyTheDifferencesAreReported() {
    SimGroup.Node writer = group.join("writer");
    SimGroup.Node reader = group.join("reader");
    List.of("changed", "gone", "same").forEach(key -> group.await(writer.submit(put(key, "1"))));
    View view = new View();
    reader.on(client -> client.watch("m", Bytes.EMPTY, view));
    group.until(() -> view.log.size() == 3);
    view.log.clear();

    reader.pause(20_000);
    group.run(15_000);
    List.of(put("changed", "2"), remove("gone"), put("new", "1")).forEach(writer::submit);
    group.run(10_000);

    assertThat(view.log).containsExactlyInAnyOrder("changed=2", "gone=null", "new=1");
  }

  @Test
  void aViewOfSeveralPagesConvergesDespiteGapsAndASlowReader() {
    group.eventBytesMax = 300_000;
    SimGroup.Node writer = group.join("writer");
    SimGroup.Node reader = group.join("reader");
    View view = new View();
    MapWatcher watcher = reader.on(client -> client.watch("m", Bytes.EMPTY, view));
    Random random = new Random(3);
    String padding = "x".repeat(40_000);

    for (int round = 0; round < 8; round++) {
      for (int i = 0; i < 60; i++) {
        String key = "k" + random.nextInt(25);
        int draw = random.nextInt(100);
        writer.submit(
            draw < 2 ? new Op.Clear("m") : draw < 20 ? remove(key) : put(key, i + padding));
        reader.feedLost = round % 4 == 3 && i < 30;
        view.full = random.nextInt(8) == 0;
        reader.scheduler.execute(watcher::drained);
        group.run(random.nextInt(6));
      }
      view.full = false;
      reader.scheduler.execute(watcher::drained);
      group.run(4_000);

      assertThat(view.entries).as("round %d", round).isEqualTo(state());
      assertThat(view.wentBack).isFalse();
    }
  }
}
