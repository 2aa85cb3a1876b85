package io.vertxraft.app.impl.browse;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.evolution.UnknownValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Rows;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.KeyForm;
import io.vertxraft.impl.rows.RowIndex;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/**
 * Puts or removes one row for an operator, on the leader. It never decodes the stored value, so it
 * also replaces one that the classes refuse. Its methods throw {@link IllegalArgumentException} for
 * an invalid request.
 */
public record RowCorrection(ManagedState<?> state) {
  /** The kind of the refusal if the row differs from the expected one. */
  public static final String CHANGED = "ROW_CHANGED";

  /** Returns the digest of a value, which does not depend on its spaces or escapes; or null. */
  public static String digest(String json) {
    return json == null ? null : digest(Json.parse("the expected value", json).toBytes());
  }

  private static String digest(byte[] row) {
    return row == null ? null : HexFormat.of().formatHex(Digests.sha256().digest(row));
  }

  /**
   * Changes a row, and returns it as it is then stored.
   *
   * @param expected the {@link #digest} of its value, or null if it must not exist
   * @param json null removes the row
   */
  public JsonObject apply(String name, String keyText, String expected, String json) {
    int position = state.schema().positionOf(name);
    if (position < 0) {
      throw new IllegalArgumentException(
          format(
              "the leader has no container of that name, and an index cannot be changed: use one of %s",
              state.schema().containers().stream().map(Container::name).toList()));
    }
    RowBrowser forms = new RowBrowser(state, List.of());
    KeyForm keys = forms.keysOf(name);
    byte[] key = keys.encode(keyText, false, UnaryOperator.identity());
    Rows rows = new Rows(state, position);
    byte[] current = rows.tree().get(key);
    if (!Objects.equals(digest(current), expected)) {
      throw changed(
          name,
          current == null ? "does not exist" : expected == null ? "exists" : "has another value");
    }
    if (json == null) {
      rows.remove(key);
    } else {
      Form form = forms.valuesOf(name);
      form.check(json, name, false);
      put(rows, key, Json.parse("the value", json), Json.of(current), form);
    }
    return RowBrowser.row(keys, key, rows.tree().get(key));
  }

  /**
   * Cancels a timer. The console has compared its value, which the leader cannot do: its timers
   * lack the log index. No other timer ever gets the same id.
   *
   * @param cancel returns whether a timer was pending
   */
  public static JsonObject cancel(String keyText, String json, LongPredicate cancel) {
    byte[] key = KeyForm.TIMERS.encode(keyText, false, UnaryOperator.identity());
    long id = (Long) KeyBytes.parts(key).get(0);
    if (json != null) {
      throw new IllegalArgumentException(
          "a timer cannot be added or changed: remove it, or call a write that schedules one");
    } else if (id < 0) {
      throw new IllegalArgumentException(
          "a negative id is the end of a session, which cannot be cancelled: correct onSessionEnd");
    } else if (!cancel.test(id)) {
      throw changed(RowIndex.TIMERS, "does not exist");
    }
    return RowBrowser.row(KeyForm.TIMERS, key, null);
  }

  /** Returns the refusal of a correction, given what was found instead of the expected row. */
  public static CommandRefusedException changed(String name, String found) {
    return new CommandRefusedException(
        CHANGED, format("the row of %s %s, so nothing was changed: read it again", name, found));
  }

  /**
   * For {@link RowMerge}, a value with unknown components counts as read by a handler, and one
   * without any as built. The call is undone if that does not keep them.
   */
  private void put(Rows rows, byte[] key, Json typed, Json stored, Form form) {
    ValueType type = rows.container().valueType();
    Object value = decode(rows.container(), typed, form);
    UnknownValues given = UnknownValues.in(type, typed);
    UnknownValues before = UnknownValues.in(type, stored);
    given.requireAmong(before);
    try {
      form.requireNamed(typed, stored);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          format("the value for %s is incomplete: %s", rows.container().name(), e.getMessage()), e);
    }
    byte[] merged =
        rows.put(key, given.isEmpty() ? value : state.merge().read(rows, key, typed.toBytes()));
    before.requireKeptIn(UnknownValues.in(type, Json.of(merged)));
  }

  private static Object decode(Container container, Json typed, Form form) {
    try {
      Object value = container.valueType().decode(typed.toBytes());
      if (value == null) {
        throw new IllegalArgumentException("it is null; remove the row instead");
      }
      return value;
    } catch (CommandRefusedException refused) {
      throw refused;
    } catch (RuntimeException e) {
      throw form.misfit(container.name(), Container.reason(e));
    }
  }
}
