package io.vertxraft.app.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.EventLog;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A log entry of a {@code TestModel} with its results.
 *
 * @param originMs the time of day less the log time; 0 in a release that does not depend on it
 * @param write null for the end of a session, or for a wake-up if {@code sessionId} is 0
 */
public record RecordedCall(
    long index,
    long timeMs,
    long originMs,
    long sessionId,
    int version,
    int formatVersion,
    Frame write,
    Buffer reply,
    List<Frame> events) {
  /** The {@link #subject} of the calls of {@code onSessionEnd}. */
  public static final String SESSION_END = "the end of a session";

  /** Returns an entry without a write, which only fires the timers that are due. */
  public static RecordedCall wakeUp(int version, int formatVersion, long originMs) {
    return new RecordedCall(0, 0, originMs, 0, version, formatVersion, null, null, null);
  }

  /** Returns this call at another place in the log. */
  public RecordedCall at(long newIndex, long newTimeMs) {
    return new RecordedCall(
        newIndex, newTimeMs, originMs, sessionId, version, formatVersion, write, reply, events);
  }

  /** Returns this call with the log time as its time of day. */
  public RecordedCall withoutTimeOfDay() {
    return new RecordedCall(
        index, timeMs, 0, sessionId, version, formatVersion, write, reply, events);
  }

  /**
   * Returns this call without the idempotency key or the task that lets its write run only once.
   */
  public RecordedCall repeatable() {
    return new RecordedCall(
        index, timeMs, originMs, sessionId, version, formatVersion, plainWrite(), reply, events);
  }

  private Frame plainWrite() {
    if (write != null && AttemptEnd.isIn(write)) {
      return Objects.requireNonNullElse(AttemptEnd.parse(write).result(), write);
    }
    return write == null ? null : KeyedWrite.withoutKey(write);
  }

  /** Returns the time of day, in milliseconds since the epoch. */
  public long wallMs() {
    return originMs + timeMs;
  }

  /**
   * Returns this call with the results that a state machine gives.
   *
   * @throws AssertionError if it would stop a member
   */
  public RecordedCall applyTo(Model<?> model, ModelStateMachine<?> stateMachine) {
    Buffer result =
        stateMachine.evaluation().evaluatesAt(version)
            ? evaluate(stateMachine)
            : apply(stateMachine, command(write == null ? null : write.toBuffer()));
    List<Frame> emitted = new ArrayList<>();
    if (model.hasEvents()) {
      Buffer query = new EventQuery(0, model.eventTags(Object.class)).toBuffer();
      Changes changes = stateMachine.changes(query, index, Integer.MAX_VALUE);
      if (changes.isGone()) {
        throw new AssertionError(
            "one entry emitted more events than are retained: raise retainEventBytes");
      }
      changes.events().forEach(change -> emitted.add(EventLog.frameOf(change.data())));
    }
    return new RecordedCall(
        index, timeMs, originMs, sessionId, version, formatVersion, write, result, emitted);
  }

  /** Does what a new leader does before any call: it declares the types of its release. */
  public void beginTerm(ModelStateMachine<?> machine) {
    while (machine.evaluation().hasBackgroundWork()) {
      machine.evaluation().restart();
      apply(machine, command(machine.evaluation().evaluateBackground(moment())));
    }
  }

  /** Rows expire only in a wake-up, so that a write can meet an overdue one, as in a group. */
  private Moment moment() {
    return new Moment(
        1,
        timeMs,
        version,
        formatVersion,
        RaftOptions.DEFAULT_COMMAND_BYTES_MAX,
        index - 1,
        wallMs(),
        write == null && sessionId == 0 ? wallMs() : Long.MIN_VALUE,
        0,
        false);
  }

  /** Does what a leader does, and applies the bytes of the effects like a follower. */
  private Buffer evaluate(ModelStateMachine<?> machine) {
    Moment at = moment();
    // A notification, which also makes a pending switch.
    Buffer reply = apply(machine, write == null ? command(null) : Command.wakeUp(index, 0));
    machine.evaluation().restart();
    List<Buffer> effects = new ArrayList<>();
    // One moment removes only some of the due rows and keys.
    for (Buffer due; (due = machine.evaluation().evaluateDue(moment())) != null; ) {
      effects.add(due);
    }
    if (write != null) {
      effects.add(
          machine.evaluation().evaluate(at, sessionId, write.toBuffer(), at.entryBytesMax()));
    }
    int calls = effects.size();
    for (Buffer piece; (piece = machine.evaluation().evaluateBackground(at)) != null; ) {
      effects.add(piece);
    }
    if (write != null && OperatorCalls.isRepeated(write.tag())) {
      // Only the repeated request learns the result.
      effects.add(
          machine.evaluation().evaluate(at, sessionId, write.toBuffer(), at.entryBytesMax()));
      calls = effects.size();
    }
    machine.evaluation().restart();
    for (int i = 0; i < effects.size(); i++) {
      Buffer result = apply(machine, command(effects.get(i)));
      reply = i < calls ? result : reply;
    }
    return reply;
  }

  private Buffer apply(ModelStateMachine<?> machine, Command command) {
    Command placed =
        command.withTimeMs(timeMs).withApplicationVersion(version).withFormatVersion(formatVersion);
    return Outcomes.require(machine.apply(List.of(placed)), "a member would stop").get(0);
  }

  private Command command(Buffer payload) {
    LogEntry entry = new EntryCodec("test").encode(index, 1, EntryType.COMMAND, new byte[0]);
    if (payload == null) {
      return sessionId == 0 ? Command.wakeUp(entry) : Command.sessionEnded(entry, sessionId);
    }
    byte[] bytes = payload.getBytes();
    return new Command(entry, bytes, 0, bytes.length, sessionId);
  }

  /** Names the call in a report. */
  public String describe() {
    return format("%s at log index %d", subject(), index);
  }

  /** Names all calls of its kind. */
  public String subject() {
    return write != null
        ? format("write '%s'", plainWrite().tag())
        : sessionId == 0 ? "the timers" : SESSION_END;
  }

  public JsonObject toJson() {
    JsonArray emitted = new JsonArray();
    events.forEach(event -> emitted.add(toJson(event)));
    JsonObject json =
        new JsonObject()
            .put("index", index)
            .put("timeMs", timeMs)
            .put("sessionId", sessionId)
            .put("version", version)
            .put("formatVersion", formatVersion)
            .put("write", write == null ? null : toJson(write))
            .put("reply", text(reply))
            .put("events", emitted);
    return originMs == 0 ? json : json.put("originMs", originMs);
  }

  public static RecordedCall fromJson(JsonObject json) {
    return new RecordedCall(
        json.getLong("index"),
        json.getLong("timeMs"),
        json.getLong("originMs", 0L),
        json.getLong("sessionId"),
        json.getInteger("version"),
        json.getInteger("formatVersion"),
        json.getValue("write") == null ? null : frame(json.getJsonObject("write")),
        bytes(json.getString("reply")),
        JsonLists.objects(json.getJsonArray("events"), RecordedCall::frame));
  }

  public static JsonObject toJson(Frame frame) {
    return new JsonObject()
        .put("tag", frame.tag())
        .put("since", frame.since())
        .put("value", text(frame.payload()));
  }

  public static Frame frame(JsonObject json) {
    return new Frame(
        json.getInteger("since"), json.getString("tag"), bytes(json.getString("value")));
  }

  /** Maps each byte to one character, which keeps JSON readable and any other bytes intact. */
  public static String text(Buffer bytes) {
    return bytes.toString(StandardCharsets.ISO_8859_1);
  }

  public static Buffer bytes(String text) {
    return Buffer.buffer(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
