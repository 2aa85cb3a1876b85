package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Event;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.EventLog;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs a model's handlers on the calling thread, with virtual time and without Vert.x. Values pass
 * through their codecs, as they do in a group. Not thread-safe.
 *
 * <pre>{@code
 * var seats = TestModel.of(SEATS);
 * seats.apply(new Hold("A1", "ada"));
 * seats.advance(Duration.ofMinutes(5));
 * assertThat(seats.takeEvents()).endsWith(new Released("A1"));
 * }</pre>
 *
 * @param <S> the type of the state
 */
public final class TestModel<S> {
  private final Model<S> model;
  private final EntryCodec entries = new EntryCodec("test");
  private final List<Object> events = new ArrayList<>();
  private ModelStateMachine<S> stateMachine;
  private long index;
  private long timeMs;
  private long sessionId = 1;
  private int version;

  private TestModel(Model<S> model) {
    this.model = model;
    this.stateMachine = new ModelStateMachine<>(model, Worker.INLINE);
    this.version = stateMachine.applicationVersion();
  }

  /** Returns the model in its initial state, at log time 0 and at its own version. */
  public static <S> TestModel<S> of(RaftModel<S> model) {
    return new TestModel<>(Model.of(model));
  }

  /**
   * Applies a write and returns its reply.
   *
   * @throws CommandRefusedException if the handler refuses it
   * @throws AssertionError if the handler throws anything else, which would stop a member, or if
   *     the write needs a higher version
   */
  public <R> R apply(Write<R> write) {
    Registered<S> registered = model.registered(Kind.WRITE, write);
    if (registered.since() > version) {
      throw new AssertionError(
          format(
              "%s needs version %d, but the group is at version %d",
              registered, registered.since(), version));
    }
    byte[] bytes = Frame.of(registered, write).toBuffer().getBytes();
    return Replies.decode(
        registered, execute(new Command(nextEntry(), bytes, 0, bytes.length, sessionId)));
  }

  /**
   * Runs a query and returns its result, or throws its failure.
   *
   * @throws AssertionError if the handler changes the state's checksum
   */
  public <R> R read(Query<R> query) {
    Registered<S> registered = model.registered(Kind.QUERY, query);
    Long before = stateMachine.stateChecksum().result();
    Buffer reply = stateMachine.query(Frame.of(registered, query).toBuffer()).result();
    if (!Objects.equals(before, stateMachine.stateChecksum().result())) {
      throw new AssertionError(
          format(
              "the handler of %s changed the state, but it runs on only one member: make it a write",
              registered));
    }
    return Replies.<R>decodeRevised(registered, reply).value();
  }

  /** Advances the log time and fires the timers that become due. */
  public TestModel<S> advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException(
          format("duration is %s, but log time never decreases", duration));
    }
    timeMs += duration.toMillis();
    execute(Command.wakeUp(nextEntry()));
    return this;
  }

  /** Sets the session of the following writes; 1 at first. */
  public TestModel<S> session(long newSessionId) {
    sessionId = newSessionId;
    return this;
  }

  /** Ends a session, which calls the model's {@code onSessionEnd}. */
  public TestModel<S> endSession(long endedSessionId) {
    execute(Command.sessionEnded(nextEntry(), endedSessionId));
    return this;
  }

  /** Sets the group's effective version, to test the behaviour during a rolling upgrade. */
  public TestModel<S> version(int effectiveVersion) {
    version = effectiveVersion;
    return this;
  }

  /** Returns the events that were emitted since the last call. */
  public List<Object> takeEvents() {
    List<Object> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  /** Returns the live state. */
  public S state() {
    return stateMachine.state();
  }

  /**
   * Replaces the state with a loaded snapshot of it, as a restart does.
   *
   * @throws AssertionError if the snapshot cannot be saved or loaded
   */
  public TestModel<S> restart() {
    stateMachine = loaded(model);
    return this;
  }

  /**
   * Returns a newer model that has loaded a snapshot of this one, to test its migration.
   *
   * @throws AssertionError if the snapshot cannot be saved or loaded
   */
  public <T> TestModel<T> upgradeTo(RaftModel<T> newer) {
    TestModel<T> upgraded = of(newer);
    upgraded.stateMachine = loaded(upgraded.model);
    upgraded.index = index;
    upgraded.timeMs = timeMs;
    return upgraded;
  }

  private <T> ModelStateMachine<T> loaded(Model<T> loader) {
    MemorySnapshot snapshot = new MemorySnapshot(index, version);
    require(stateMachine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    ModelStateMachine<T> fresh = new ModelStateMachine<>(loader, Worker.INLINE);
    require(fresh.loadSnapshot(snapshot.reader()), "the snapshot cannot be loaded");
    return fresh;
  }

  private LogEntry nextEntry() {
    return entries.encode(++index, 1, EntryType.COMMAND, new byte[0]);
  }

  private Buffer execute(Command command) {
    Command stamped = command.withTimeMs(timeMs).withApplicationVersion(version);
    Buffer reply = require(stateMachine.apply(List.of(stamped)), "a member would stop").get(0);
    if (model.hasEvents()) {
      Buffer query = new EventQuery(0, model.eventTags(Object.class)).toBuffer();
      Changes changes = stateMachine.changes(query, index, Integer.MAX_VALUE);
      if (changes.isGone()) {
        throw new AssertionError(
            "one entry emitted more events than are retained: raise retainEventBytes");
      }
      for (Change change : changes.events()) {
        Event<Object> event = EventLog.decode(model, Object.class, change.data());
        events.add(event.value());
      }
    }
    return reply;
  }

  private static <T> T require(Future<T> future, String what) {
    if (!future.isComplete()) {
      throw new AssertionError(what + " here, because it is asynchronous: use a TestCluster");
    }
    if (future.failed()) {
      throw new AssertionError(what + ": " + future.cause().getMessage(), future.cause());
    }
    return future.result();
  }
}
