package io.vertxraft.runtime.apply;

import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.runtime.context.Alarms;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;

/** Reports the state machine's problems and containers. Confined to the node's context. */
public final class StateReports {
  private final RaftScheduler scheduler;
  private final Alarms alarms;
  private final StateMachineCalls calls;
  private final ObservedState observed;
  private final RecentReason<ObservedState.Failure> handlerFailure = new RecentReason<>();
  private final RecentReason<String> droppedComponents = new RecentReason<>();

  public StateReports(MemberContext parts) {
    this.scheduler = parts.scheduler();
    this.alarms = parts.alarms();
    this.calls = parts.stateMachine();
    this.observed = parts.features().observed();
    // Queries and snapshots run without waking the member.
    alarms.watchEvenIfQuiescent(this::check);
  }

  private void check() {
    long now = scheduler.nanoTime();
    StateMachineCalls.Call call = calls.slowest(now);
    if (call == null) {
      alarms.clear(
          RaftAlarm.STATE_MACHINE_SLOW, null, () -> "the state machine is making progress again");
    } else {
      alarms.raise(RaftAlarm.STATE_MACHINE_SLOW, null, call.since(), call.words());
    }
    alarms.report(RaftAlarm.DATA_NOT_SAVED, observed.loss(), "no data is being lost");
    ObservedState.Failure failure = handlerFailure.recent(observed.handlerFailure(), now);
    alarms.report(
        RaftAlarm.HANDLER_FAILED,
        failure == null ? null : failure.text(),
        "no handler has failed for ten minutes");
    alarms.report(
        RaftAlarm.COMPONENT_DROPPED,
        droppedComponents.recent(observed.droppedComponents(), now),
        "no value has been dropped for ten minutes");
    alarms.report(RaftAlarm.INDEX_DUPLICATES, observed.duplicates(), "no index has duplicates");
    alarms.report(RaftAlarm.EXPIRY_UNCONFIRMED, observed.unconfirmedExpiry(), "no expiry waits");
  }

  /** Adds the state's containers and its notice to a status. */
  public void describe(RaftStatus target) {
    List<ObservedState.Container> containers = observed.containers();
    if (!containers.isEmpty()) {
      target.setContainers(JsonLists.array(containers, ObservedState.Container::toJson));
    }
    target.setNotice(observed.notice());
  }
}
