package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.Map;
import java.util.TreeMap;

/**
 * One simulated run in which all voters restart with their data, with older data or with none,
 * while nodes run or pause.
 */
public final class LostHistoryWorkload implements MapWatcher.Sink {
  private final SimGroup group;
  private final SimRandom random;
  private final Map<Bytes, Bytes> view = new TreeMap<>();

  LostHistoryWorkload(long seed) {
    group = new SimGroup(seed);
    random = new SimRandom(seed, "history");
  }

  /** Returns the violated rule, or null. For other class loaders. */
  public static String violatedRule(long seed) {
    try {
      new LostHistoryWorkload(seed).run();
      return null;
    } catch (AssertionError violation) {
      return "HISTORY";
    }
  }

  @Override
  public void changed(Bytes key, Bytes value, long version) {
    view.compute(key, (same, old) -> value);
  }

  @Override
  public boolean isFull() {
    return false;
  }

  void run() {
    SimGroup.Node holder = group.join("holder");
    SimGroup.Node watcher = group.join("watcher");
    SimGroup.Node writer = group.join("writer");
    watcher.on(client -> client.watch("m", Bytes.EMPTY, this));
    Bytes election = Protocol.leaderKey("e");
    watcher.on(client -> client.watch(Protocol.LEADERS, election, this));
    write(writer);
    group.run(200);
    Runnable rollBack = group.snapshotVolumes();
    if (random.chance(0.5)) {
      group.restart(() -> {});
    }
    boolean isWatcherQuiet = random.chance(0.4);
    for (int i = 0; isWatcherQuiet && i < 200; i++) {
      group.await(writer.submit(new Op.Add("unwatched", 1)));
    }
    if (isWatcherQuiet) {
      group.run(20_000);
    } else {
      write(writer);
      group.await(holder.on(client -> client.lock(LockKind.ELECTION, "e", 10_000, 0).result()));
    }
    Grant held = group.await(holder.lock("l", 10_000));
    group.run(random.between(1, 2_000));

    long awayMs = random.chance(0.5) ? 1 : random.between(1, 4_000);
    holder.pause(awayMs);
    watcher.pause(awayMs);
    boolean keepsData = random.chance(0.25);
    if (keepsData) {
      group.restart(() -> {});
    } else if (random.chance(0.25)) {
      group.recreate();
    } else {
      rollBack.run();
    }
    SimGroup.Node late = group.join("late");
    write(late);
    if (!keepsData) {
      Grant second = group.await(late.lock("l", 10_000));
      assertThat(second.token()).as("the token of a new node").isGreaterThan(held.token());
      late.on(client -> second.release());
    }
    group.run(awayMs + 4_000);
    assertThat(held.isValid()).as("the earlier grant is valid").isEqualTo(keepsData);
    group.run(12_000);
    assertThat(held.hasEnded()).isEqualTo(!keepsData);
    write(writer);
    group.run(1_000);
    Map<Bytes, Bytes> actual = new TreeMap<>();
    group
        .read(new Query.Entries("default", "m", Bytes.EMPTY, false))
        .forEach(entry -> actual.put(entry.key(), entry.value()));
    assertThat(view.remove(election) != null)
        .as("the watcher sees a leader")
        .isEqualTo(keepsData && !isWatcherQuiet);
    assertThat(view).isEqualTo(actual);
  }

  private void write(SimGroup.Node node) {
    for (long left = random.between(1, 20); left > 0; left--) {
      group.await(
          node.submit(
              new Op.Put(
                  "m",
                  Bytes.of("k" + random.below(30)),
                  Bytes.of("at " + group.nowMs()),
                  0,
                  Condition.ALWAYS,
                  false)));
    }
  }
}
