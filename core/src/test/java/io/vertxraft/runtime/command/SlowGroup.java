package io.vertxraft.runtime.command;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.runtime.MemberGroup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Three members whose leader, n1, has a state machine on a thread of its own. While a handler runs,
 * virtual time passes for everything else. A command is its duration in milliseconds and a number.
 */
final class SlowGroup {
  static final int STEP_MS = 10;

  /** Where the handlers run. */
  enum Kind {
    TRANSACTIONAL,
    ON_EVERY_MEMBER
  }

  /** One call, with its times in milliseconds. */
  static final class Call {
    final String member;
    final String command;
    final long sentAt;
    Future<Buffer> outcome;
    long endedAt;

    Call(String member, String command, long sentAt) {
      this.member = member;
      this.command = command;
      this.sentAt = sentAt;
    }

    boolean succeeded() {
      return outcome.succeeded() && outcome.result().toString().equals(command);
    }

    boolean isUnknown() {
      return outcome.cause() instanceof Unknown;
    }

    boolean wasRejectedAtOnce() {
      return outcome.cause() instanceof Rejected rejected
          && rejected.reason() == Rejected.Reason.OVERLOADED
          && tookMs() <= STEP_MS;
    }

    long tookMs() {
      return endedAt - sentAt;
    }

    @Override
    public String toString() {
      return member + " from " + sentAt + " to " + endedAt + " ms: " + outcome;
    }
  }

  final MemberGroup group = new MemberGroup();
  final List<Call> calls = new ArrayList<>();

  /** The commands whose handler has run on n1. */
  final List<String> handled = new ArrayList<>();

  /** Runs after each step of time. */
  Runnable load = () -> {};

  long nowMs;
  private int sent;
  private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
  private final Map<String, RaftClient> clients = new TreeMap<>();
  private final Map<Long, Runnable> events = new TreeMap<>();
  private final Clock timers = new Clock();

  /** Timers of 10 ms each, which are all due at once. */
  private final class Clock implements TimedState.Timers {
    long due;
    long fired;
    long dueMs;

    @Override
    public long nextDueMs() {
      return due == 0 ? Long.MAX_VALUE : dueMs;
    }

    @Override
    public long dueAt(long timeMs) {
      return due;
    }

    @Override
    public long fired() {
      return fired;
    }

    boolean fire() {
      if (due == 0) {
        return false;
      }
      due--;
      fired++;
      sleep(STEP_MS);
      return true;
    }
  }

  private class Timed extends DelegatingStateMachine implements TimedState {
    Timed(StateMachine applier) {
      super(applier);
    }

    @Override
    public Timers timers() {
      return timers;
    }
  }

  private final class Evaluating extends Timed implements EvaluatingState {
    private final boolean isSlow;

    Evaluating(StateMachine applier, boolean isSlow) {
      super(applier);
      this.isSlow = isSlow;
    }

    @Override
    public boolean evaluatesAt(int applicationVersion) {
      return true;
    }

    @Override
    public void restart() {}

    @Override
    public Buffer evaluateDue(Moment at) {
      return isSlow && timers.fire() ? Buffer.buffer("timer") : null;
    }

    @Override
    public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
      return isSlow ? handle(command, at.timeMs()) : command;
    }

    @Override
    public String evaluating() {
      return "a handler";
    }
  }

  SlowGroup(Kind kind) {
    if (kind == Kind.ON_EVERY_MEMBER) {
      group.fixtures.get("n1").evaluating = Timed::new;
      group.stateMachines.put(
          "n1",
          StateMachine.of(
              command -> {
                while (timers.due > 0) {
                  timers.fire();
                }
                return handle(command.payload(), command.timeMs());
              }));
    } else {
      group.fixtures.forEach(
          (id, node) -> node.evaluating = applier -> new Evaluating(applier, id.equals("n1")));
    }
    List.of("n3", "n2", "n1").forEach(group::restart);
    group.advance(15_000);
    group.fixtures.get("n1").stateMachineContext = thread::add;
    for (String id : group.nodes.keySet()) {
      clients.put(id, group.nodes.get(id).client(new SessionOptions()));
      send(id, 0);
    }
    run(1_000);
    calls.clear();
    handled.clear();
    nowMs = 0;
  }

  private Buffer handle(Buffer command, long logTimeMs) {
    handled.add(command.toString());
    sleep(Integer.parseInt(command.toString().split(" ", -1)[0]));
    timers.dueMs = logTimeMs;
    return command;
  }

  /** Makes timers due at the time of the last command. */
  void storm(int count) {
    timers.due = count;
  }

  RaftClient client(String member) {
    return clients.get(member);
  }

  /** Writes through a member's client, which has a session and retries. */
  Call send(String member, int workMs) {
    return send(member, workMs, clients.get(member)::apply);
  }

  Call send(String member, int workMs, Function<Buffer, Future<Buffer>> target) {
    Call call = new Call(member, workMs + " " + sent++, nowMs);
    calls.add(call);
    call.outcome = target.apply(Buffer.buffer(call.command));
    call.outcome.onComplete(done -> call.endedAt = nowMs);
    return call;
  }

  /** Returns whether a load of so many calls a second, at most 100, has one in this step. */
  boolean isDue(int perSecond) {
    return nowMs * perSecond / 1_000 > (nowMs - STEP_MS) * perSecond / 1_000;
  }

  /** Runs an action at a time, even while a handler runs. */
  void at(long timeMs, Runnable action) {
    events.put(timeMs, action);
  }

  long count(Predicate<Call> test) {
    return calls.stream().filter(test).count();
  }

  /** Lets at least so much time pass. */
  void run(long ms) {
    for (long end = nowMs + ms; nowMs < end; ) {
      if (thread.isEmpty()) {
        sleep(STEP_MS);
      } else {
        thread.remove().run();
        group.run();
      }
    }
  }

  /** Lets time pass without the state machine. */
  void sleep(long ms) {
    for (long end = nowMs + ms; nowMs < end; ) {
      nowMs += STEP_MS;
      group.advance(STEP_MS);
      load.run();
      events.getOrDefault(nowMs, () -> {}).run();
      group.run();
    }
  }
}
