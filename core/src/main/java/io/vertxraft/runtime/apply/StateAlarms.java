package io.vertxraft.runtime.apply;

import io.vertxraft.RaftAlarm;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.spi.RaftScheduler;

/** Raises the alarms of the state machine. Confined to the node's context. */
final class StateAlarms {
  private final RaftScheduler scheduler;
  private final Alarms alarms;
  private final StateMachineCalls calls;
  private final ObservedState observed;
  private final RecentReason<ObservedState.Failure> handlerFailure = new RecentReason<>();
  private final RecentReason<String> droppedComponents = new RecentReason<>();

  StateAlarms(MemberContext parts) {
    this.scheduler = parts.scheduler();
    this.alarms = parts.alarms();
    this.calls = parts.stateMachine();
    this.observed = parts.features().observed();
  }

  void check() {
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
}
