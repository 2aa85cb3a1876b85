package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.KeyBytes;
import java.nio.ByteBuffer;

/** Describes a model's commands for the console: a write, or the effects of one, under its tag. */
public final class Payloads implements Effects.Sink {
  private final JsonArray changes = new JsonArray();
  private String subject = "(refused for its size)";

  private Payloads() {}

  /** Returns the JSON of a command in the log. */
  public static Object describe(Buffer command) {
    ByteBuffer bytes = ByteBuffer.wrap(command.getBytes());
    if (!bytes.hasRemaining()) {
      return "a retry, or a call that was not evaluated";
    } else if (Effects.isIn(bytes)) {
      Payloads effects = new Payloads();
      Effects.read(bytes, effects);
      return new JsonObject().put(effects.subject, effects.changes);
    }
    Frame frame = Frame.parse(command);
    return new JsonObject().put(frame.tag(), json(frame.payload().getBytes()));
  }

  private static Object json(byte[] payload) {
    try {
      return Buffer.buffer(payload).toJsonValue();
    } catch (RuntimeException notJson) {
      return format("%d bytes", payload.length);
    }
  }

  private void add(String operation, Object subject, String name, Object detail) {
    changes.add(new JsonObject().put(operation, subject).put(name, detail));
  }

  @Override
  public void put(String container, byte[] key, byte[] value) {
    String row = container + KeyBytes.parts(key);
    if (value == null) {
      changes.add(new JsonObject().put("remove", row));
    } else {
      add("put", row, "value", json(value));
    }
  }

  @Override
  public void clear(String container, byte[] low, byte[] high) {
    add("clear", container, "rows", low == null && high == null ? "all" : "a range");
  }

  @Override
  public void freeze(String container, Rewrite rewrite) {
    add("freeze", container, "rewritesFiles", !rewrite.isNone());
  }

  @Override
  public void addTimer(long id, long dueMs, String tag, byte[] payload) {
    add("schedule", Long.toString(id), tag, json(payload));
  }

  @Override
  public void removeTimer(long id) {
    changes.add(new JsonObject().put("endTimer", Long.toString(id)));
  }

  @Override
  public void emit(long revision, String tag, byte[] payload) {
    add("emit", tag, "value", json(payload));
  }

  @Override
  public void releaseEvents() {
    changes.add(new JsonObject().put("release", "events"));
  }

  @Override
  public void declare(String path, String kind) {
    add("declare", path, "kind", kind);
  }

  @Override
  public void end(String tag, long revision, long lastCall, long lastTimer) {
    subject = tag;
  }
}
