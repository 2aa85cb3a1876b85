package io.vertxraft.app.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.RaftOptions;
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

/**
 * A log entry of a {@code TestModel} with its results.
 *
 * @param write null for the end of a session, or for a wake-up if {@code sessionId} is 0
 */
public record RecordedCall(
    long index,
    long timeMs,
    long sessionId,
    int version,
    int formatVersion,
    Frame write,
    Buffer reply,
    List<Frame> events) {
  /** The {@link #subject} of the calls of {@code onSessionEnd}. */
  public static final String SESSION_END = "the end of a session";

  /** Returns an entry without a write, which only fires the timers that are due. */
  public static RecordedCall wakeUp(int version, int formatVersion) {
    return new RecordedCall(0, 0, 0, version, formatVersion, null, null, null);
  }

  /** Returns this call at another place in the log. */
  public RecordedCall at(long newIndex, long newTimeMs) {
    return new RecordedCall(
        newIndex, newTimeMs, sessionId, version, formatVersion, write, reply, events);
  }

  /** Returns this call without an idempotency key. */
  public RecordedCall withoutKey() {
    Frame plain = write == null ? null : KeyedWrite.withoutKey(write);
    return new RecordedCall(index, timeMs, sessionId, version, formatVersion, plain, reply, events);
  }

  /**
   * Returns this call with the results that a state machine gives.
   *
   * @throws AssertionError if it would stop a member
   */
  public RecordedCall applyTo(Model<?> model, ModelStateMachine<?> stateMachine) {
    Buffer result =
        stateMachine.evaluatesAt(version)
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
        index, timeMs, sessionId, version, formatVersion, write, result, emitted);
  }

  /** Does what a new leader does before any call: it declares the types of its release. */
  public void beginTerm(ModelStateMachine<?> machine) {
    while (machine.hasBackgroundWork()) {
      machine.restart();
      apply(machine, command(machine.evaluateBackground(moment())));
    }
  }

  private Moment moment() {
    return new Moment(
        1,
        timeMs,
        version,
        formatVersion,
        RaftOptions.DEFAULT_COMMAND_BYTES_MAX,
        index - 1,
        timeMs,
        timeMs,
        0);
  }

  /** Does what a leader does, and applies the bytes of the effects like a follower. */
  private Buffer evaluate(ModelStateMachine<?> machine) {
    Moment at = moment();
    // A notification, which also makes a pending switch.
    Buffer reply = apply(machine, write == null ? command(null) : Command.wakeUp(index, 0));
    machine.restart();
    List<Buffer> effects = new ArrayList<>();
    for (Buffer due; (due = machine.evaluateDue(at)) != null; ) {
      effects.add(due);
    }
    if (write != null) {
      effects.add(machine.evaluate(at, sessionId, write.toBuffer(), at.entryBytesMax()));
    }
    int calls = effects.size();
    for (Buffer piece; (piece = machine.evaluateBackground(at)) != null; ) {
      effects.add(piece);
    }
    if (write != null && write.tag().equals(OperatorCalls.Delete.TAG)) {
      // Only the repeated request learns the result.
      effects.add(machine.evaluate(at, sessionId, write.toBuffer(), at.entryBytesMax()));
      calls = effects.size();
    }
    machine.restart();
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
        ? format("write '%s'", write.tag())
        : sessionId == 0 ? "the timers" : SESSION_END;
  }

  public JsonObject toJson() {
    JsonArray emitted = new JsonArray();
    events.forEach(event -> emitted.add(toJson(event)));
    return new JsonObject()
        .put("index", index)
        .put("timeMs", timeMs)
        .put("sessionId", sessionId)
        .put("version", version)
        .put("formatVersion", formatVersion)
        .put("write", write == null ? null : toJson(write))
        .put("reply", text(reply))
        .put("events", emitted);
  }

  public static RecordedCall fromJson(JsonObject json) {
    return new RecordedCall(
        json.getLong("index"),
        json.getLong("timeMs"),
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
