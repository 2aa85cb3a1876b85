package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.impl.rows.KeyForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Puts or removes one row for an operator, on the leader. It never decodes the stored value, so it
 * also replaces one that the classes refuse. Its methods throw {@link IllegalArgumentException} for
 * an invalid request.
 */
public record RowCorrection(ManagedState<?> state) {
  /** The kind of the refusal if the row differs from the expected one. */
  public static final String CHANGED = "ROW_CHANGED";

  private record Unknown(RecordType owner, String name, Json value) {}

  /** Returns the digest of a value, which does not depend on its spaces or escapes; or null. */
  public static String digest(String json) {
    return json == null ? null : digest(parse("the expected value", json).toBytes());
  }

  private static String digest(byte[] row) {
    return row == null ? null : HexFormat.of().formatHex(IndexDefinition.sha256(row));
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
              "the leader's classes have no container of that name: use one of %s",
              state.schema().containers().stream().map(Container::name).toList()));
    }
    KeyForm keys = new RowBrowser(state).keysOf(name);
    byte[] key = keys.encode(keyText, false, UnaryOperator.identity());
    Rows rows = new Rows(state, position);
    byte[] current = rows.tree().get(key);
    if (!Objects.equals(digest(current), expected)) {
      String found =
          current == null ? "does not exist" : expected == null ? "exists" : "has another value";
      throw new CommandRefusedException(
          CHANGED, format("the row of %s %s, so nothing was changed: read it again", name, found));
    }
    if (json == null) {
      rows.remove(key);
    } else {
      rows.put(key, decode(rows, key, parse("the value", json), Json.of(current)));
    }
    return RowBrowser.row(keys, key, rows.tree().get(key));
  }

  /**
   * A value with the stored unknown components counts as read by a handler, and one without any as
   * built. {@link RowMerge} keeps them in both cases.
   */
  private Object decode(Rows rows, byte[] key, Json typed, Json stored) {
    ValueType type = rows.container().valueType();
    Object value;
    try {
      value = Objects.requireNonNull(type.decode(typed.toBytes()), "it is null");
    } catch (CommandRefusedException refused) {
      throw refused;
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          format("the value does not fit %s: %s", rows.container().name(), Container.reason(e)));
    }
    List<Unknown> given = unknownIn(type, typed);
    if (given.isEmpty()) {
      return value;
    }
    List<Unknown> kept = unknownIn(type, stored);
    if (state.merge() != null && given.equals(kept)) {
      return state.merge().read(rows, key, typed.toBytes());
    }
    Unknown first =
        given.stream()
            .filter(each -> !kept.contains(each))
            .findFirst()
            .or(() -> kept.stream().filter(each -> !given.contains(each)).findFirst())
            .orElse(given.get(0));
    throw new IllegalArgumentException(
        format(
            "the leader's %s has no component %s, only %s: leave the stored unknown components as"
                + " they are, or omit them all",
            first.owner().type().getSimpleName(),
            first.name(),
            new TreeSet<>(first.owner().names())));
  }

  private static List<Unknown> unknownIn(ValueType type, Json row) {
    List<Unknown> found = new ArrayList<>();
    ComponentFilter.Condition collect =
        (owner, name, value) ->
            !owner.isUnknown(name) || found.add(new Unknown(owner, name, value));
    new ComponentFilter(collect, false).apply(type, row);
    found.sort(Comparator.comparing(each -> each.name() + each.value().text()));
    return found;
  }

  /** Returns JSON with the spaces and escapes of a stored row. */
  private static Json parse(String what, String text) {
    try (JsonParser in = ValueType.PARSERS.createParser(text)) {
      in.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
      JsonText json = in.nextToken() == null ? null : new JsonText().copy(in);
      if (json == null || in.nextToken() != null) {
        throw new IllegalArgumentException(format("%s must be exactly one JSON value", what));
      }
      return new Json(new String(json.toBytes(), UTF_8));
    } catch (JsonProcessingException quotesTheText) {
      throw new IllegalArgumentException(
          format(
              "%s is not valid JSON at line %d, column %d: write it like the stored values, with"
                  + " names and strings in double quotes",
              what,
              quotesTheText.getLocation() == null ? 1 : quotesTheText.getLocation().getLineNr(),
              quotesTheText.getLocation() == null ? 1 : quotesTheText.getLocation().getColumnNr()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
