package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Message;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.OracleSuite;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.RecordingStateMachine;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Feeds the steps of all replicas to the oracles of their groups. */
final class HostOracles {
  private final SimLoop loop;
  private final List<String> nodeIds;

  /** The histories of each group id, oldest first. */
  private final Map<String, List<GroupHistory>> histories = new TreeMap<>();

  /** The groups that plain nodes bootstrap, which elect a leader before they have an identity. */
  private final Set<String> plainGroups = new HashSet<>();

  private final List<SimReplica> unchecked = new ArrayList<>();
  private final List<Runnable> deferred = new ArrayList<>();
  private boolean enabled = true;
  private Consumer<GroupHistory> begun = group -> {};

  HostOracles(SimLoop loop, List<String> nodeIds) {
    this.loop = loop;
    this.nodeIds = nodeIds;
  }

  /** Sets the check of a group whose first replica has started. */
  void onNewGroup(Consumer<GroupHistory> check) {
    begun = check;
  }

  void disable() {
    enabled = false;
  }

  boolean isEnabled() {
    return enabled;
  }

  void plainGroup(String groupId) {
    plainGroups.add(groupId);
  }

  /** Returns the histories of a group id, oldest first. */
  List<GroupHistory> histories(String groupId) {
    return histories.getOrDefault(groupId, List.of());
  }

  /** Returns the histories of the application's groups. */
  List<GroupHistory> histories() {
    return histories.values().stream()
        .flatMap(List::stream)
        .filter(group -> !group.groupId().equals(Roster.REGISTRY))
        .toList();
  }

  /** Returns the history of the group with an identity, or null. */
  GroupHistory history(String groupId, long identity) {
    for (GroupHistory history : histories(groupId)) {
      if (history.identity() == identity || plainGroups.contains(groupId)) {
        return history;
      }
    }
    return null;
  }

  /** Returns the oracles' view of a replica; null while it does not know its group. */
  ReplicaProbe probe(SimReplica replica) {
    if (replica == null || !enabled) {
      return null;
    }
    boolean known = replica.identity() != 0 || plainGroups.contains(replica.groupId());
    if (replica.probe == null && replica.isRunning() && known) {
      GroupHistory history = history(replica.groupId(), replica.identity());
      if (history == null) {
        history =
            new GroupHistory(
                loop,
                replica.groupId(),
                replica.identity(),
                nodeIds,
                replica.core().configuration());
        histories.computeIfAbsent(replica.groupId(), id -> new ArrayList<>()).add(history);
        GroupHistory added = history;
        afterThisStep(() -> begun.accept(added));
      }
      history.probe(replica.nodeId()).attach(replica);
    }
    return replica.probe;
  }

  /** Returns the chain hash of the log that a replica's snapshot replaces. */
  long chainOfSnapshot(SimReplica replica, long index, long term) {
    ReplicaProbe probe = probe(replica);
    List<GroupHistory> known = replica == null ? List.of() : histories(replica.groupId());
    if (known.isEmpty()) {
      return LogChain.unknownChain(index, term);
    }
    // A replica that is still recovering may belong to a group whose id has been reused since.
    GroupHistory own =
        probe == null ? history(replica.groupId(), replica.identity()) : probe.group();
    GroupHistory history = own == null ? known.get(known.size() - 1) : own;
    return history.oracles().ledger().chainOfSnapshot(index, term);
  }

  /** Notes that a replica is to be checked at the end of the current event. */
  void stepped(SimReplica replica) {
    if (enabled && !replica.unchecked) {
      replica.unchecked = true;
      unchecked.add(replica);
    }
  }

  void sent(SimReplica replica, String to, Message message) {
    ReplicaProbe probe = probe(replica);
    if (probe != null) {
      probe.group().oracles().sent(replica.nodeId(), to, message);
      stepped(replica);
    }
  }

  /** Runs a check at the end of the current event, when all its commits are recorded. */
  void afterThisStep(Runnable check) {
    if (enabled) {
      deferred.add(check);
    }
  }

  /** Checks the replicas that the last event has changed. */
  void afterStep() {
    int kept = 0;
    for (int i = 0; i < unchecked.size(); i++) {
      SimReplica replica = unchecked.get(i);
      ReplicaProbe probe = probe(replica);
      if (probe != null) {
        check(probe.group(), () -> probe.group().oracles().afterStep(probe));
      }
      replica.unchecked = probe != null && replica.isRunning() && !probe.isBetweenTurns();
      if (replica.unchecked) {
        unchecked.set(kept++, replica);
      }
    }
    while (unchecked.size() > kept) {
      unchecked.remove(unchecked.size() - 1);
    }
    if (!deferred.isEmpty()) {
      List<Runnable> checks = List.copyOf(deferred);
      deferred.clear();
      checks.forEach(Runnable::run);
    }
  }

  /** Checks the final invariants of all groups. */
  void finish() {
    histories().forEach(history -> check(history, history.oracles()::finish));
  }

  /** Runs a check of one group's oracles, which do not know the name of their group. */
  private void check(GroupHistory history, Runnable check) {
    try {
      check.run();
    } catch (Violation e) {
      throw new Violation(
          e.oracleId(), "in " + history + ": " + e.getMessage(), e.seed(), e.timeNanos(), e);
    }
  }

  Violation violation(String rule, String text) {
    return new Violation(rule, text, loop.seed(), loop.nowNanos(), null);
  }

  /** Returns a listener that reports a state machine's actions to the oracles of its replica. */
  RecordingStateMachine.Listener reporter(Supplier<SimReplica> replica) {
    return new RecordingStateMachine.Listener() {
      @Override
      public void applied(long index, long term, long payloadHash, long stateHash) {
        report((suite, probe) -> suite.applied(probe, index, term, payloadHash, stateHash));
        ReplicaProbe probe = probe(replica.get());
        if (probe != null) {
          probe.group().applied(payloadHash, index);
        }
        long destroyedAt = probe == null ? 0 : probe.group().destroyedAt();
        if (destroyedAt != 0 && index > destroyedAt) {
          loop.fail(
              DeletionOracle.DESTROYED,
              format(
                  "%s applied entry %d of %s, which entry %d destroyed",
                  probe.nodeId(), index, probe.group(), destroyedAt),
              null);
        }
      }

      @Override
      public void saving(long index, long term, long stateHash) {
        report((suite, probe) -> suite.snapshotSaving(probe, index, term, stateHash));
      }

      @Override
      public void loaded(long index, long term, long stateHash) {
        // A replica loads its snapshot before its consensus state exists.
        SimReplica loading = replica.get();
        loading.whenKnown(
            probe -> probe.group().oracles().snapshotLoaded(probe, index, term, stateHash));
        stepped(loading);
      }

      private void report(BiConsumer<OracleSuite, ReplicaProbe> call) {
        ReplicaProbe probe = probe(replica.get());
        if (probe != null) {
          call.accept(probe.group().oracles(), probe);
          stepped(replica.get());
        }
      }
    };
  }
}
