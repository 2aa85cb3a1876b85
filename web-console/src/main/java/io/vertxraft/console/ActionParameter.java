package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Locale;

/**
 * Describes a parameter of an action.
 *
 * @param name the key in the request
 * @param title the label
 * @param type the type of the value
 * @param required whether a value is required
 * @param choices the allowed values if {@code type} is {@link Type#CHOICE}, otherwise empty
 * @param defaultValue the default, or null
 * @param description a one-sentence description
 */
public record ActionParameter(
    String name,
    String title,
    Type type,
    boolean required,
    List<String> choices,
    Object defaultValue,
    String description) {
  /** The type of a parameter's value. */
  public enum Type {
    /** A node id of the group. */
    MEMBER,
    /** A string. */
    TEXT,
    /** An integer. */
    NUMBER,
    /** One of a fixed list of strings. */
    CHOICE,
    /** True or false. */
    FLAG
  }

  /** Copies the list. */
  public ActionParameter {
    choices = List.copyOf(choices);
  }

  /** Returns a required parameter that names a member. */
  public static ActionParameter member(String name, String title, String description) {
    return new ActionParameter(name, title, Type.MEMBER, true, List.of(), null, description);
  }

  /** Returns an optional integer parameter. */
  public static ActionParameter number(
      String name, String title, long defaultValue, String description) {
    return new ActionParameter(
        name, title, Type.NUMBER, false, List.of(), defaultValue, description);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("name", name)
        .put("title", title)
        .put("type", type.name().toLowerCase(Locale.ROOT))
        .put("required", required)
        .put("choices", new JsonArray(choices))
        .put("default", defaultValue)
        .put("description", description);
  }

  /**
   * Returns the value of this parameter in a request, or its default.
   *
   * @param members the group's node ids
   * @throws WrongParameter if the value is missing or invalid
   */
  public Object valueIn(JsonObject request, List<String> members) {
    Object value = request.getValue(name);
    if (value == null) {
      if (required && defaultValue == null) {
        throw new WrongParameter(name, format("%s is missing: %s", name, description));
      }
      return defaultValue;
    }
    boolean right =
        switch (type) {
          case MEMBER -> value instanceof String id && members.contains(id);
          case TEXT -> value instanceof String;
          case NUMBER -> value instanceof Integer || value instanceof Long;
          case CHOICE -> value instanceof String choice && choices.contains(choice);
          case FLAG -> value instanceof Boolean;
        };
    if (!right) {
      throw new WrongParameter(name, format("%s is '%s': %s", name, shown(value), wanted(members)));
    }
    return value instanceof Integer number ? (Object) number.longValue() : value;
  }

  private static String shown(Object value) {
    String text = Words.plain(String.valueOf(value));
    return text.length() > 100 ? text.substring(0, 100) + "…" : text;
  }

  private String wanted(List<String> members) {
    return switch (type) {
      case MEMBER -> "it must be one of the members " + Words.list(members);
      case TEXT -> "it must be a string";
      case NUMBER -> "it must be an integer";
      case CHOICE -> "it must be one of " + Words.list(choices);
      case FLAG -> "it must be true or false";
    };
  }
}
