package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.testkit.linearizability.CheckResult;
import io.vertxraft.testkit.linearizability.FencedLockModel;
import io.vertxraft.testkit.linearizability.HistoryRecorder;
import io.vertxraft.testkit.linearizability.LinearizabilityChecker;
import io.vertxraft.testkit.linearizability.RegisterModel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** All oracles of a run, and the histories that clients record. */
final class Oracles {
  final Replay replay;
  final SessionOracle sessions;
  final ListenerOracle listeners;
  final LockOracle locks;
  final MapOracle maps;
  final JobOracle jobs;
  final StopOracle stops;
  final RegistrationOracle registrations;
  final HistoryRecorder<RegisterModel.Input<Bytes>, Object> mapHistory;
  final List<LockUser.Tenure> tenures = new ArrayList<>();
  private final Run run;

  Oracles(Run run) {
    this.run = run;
    replay = new Replay(run);
    sessions = new SessionOracle(run);
    listeners = new ListenerOracle(run);
    locks = new LockOracle(run, replay, sessions);
    maps = new MapOracle(run, replay);
    jobs = new JobOracle(run);
    stops = new StopOracle(run);
    registrations = new RegistrationOracle(run, replay);
    mapHistory = new HistoryRecorder<>(run::now);
    replay.observe(sessions::observe);
    replay.observe(locks::observe);
    replay.observe(maps::observe);
    replay.observe(jobs::observe);
    replay.observe(registrations::observe);
  }

  /** Runs until a condition holds or the time is up, and returns whether it holds. */
  boolean runUntil(BooleanSupplier condition, long limitMs) {
    return run.cluster.runUntil(
        () -> {
          locks.afterStep();
          listeners.afterStep();
          return condition.getAsBoolean();
        },
        limitMs);
  }

  void runFor(long ms) {
    runUntil(() -> false, ms);
  }

  void checkHistories() {
    CheckResult result =
        new LinearizabilityChecker()
            .add(new RegisterModel<>(), mapHistory.operations())
            .add(
                new FencedLockModel(),
                tenures.stream().flatMap(LockUser.Tenure::operations).toList())
            .check();
    run.check(result.ok(), Rule.LINEARIZABILITY, "%s", result.report());
  }
}
