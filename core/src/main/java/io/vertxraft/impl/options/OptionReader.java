package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionShape.Option;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Normalizes user-written JSON into the form that an option class reads. It accepts keys in any
 * spelling, numbers and booleans as text, units, and lists as text.
 *
 * <p>A value that cannot be read, a misspelled key and two spellings of one option are errors.
 *
 * <p>Immutable; each option class has one instance.
 */
public final class OptionReader {
  private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  /** The options that are names. A {@code clusterName} is refused rather than stripped. */
  private static final Pattern NAME =
      Pattern.compile(".*(Id|ost|Header)|(?!cluster).*Name|address(Pattern)?|url");

  private final Class<?> type;
  private final boolean isStrict;

  private OptionReader(Class<?> type, boolean isStrict) {
    this.type = type;
    this.isStrict = isStrict;
  }

  /**
   * Creates a reader that ignores keys which resemble no option, as the option classes of Vert.x
   * do. The JSON may therefore hold an application's own settings too.
   *
   * @param type the option class, whose setters, components or else getters define the options
   */
  public static OptionReader of(Class<?> type) {
    return new OptionReader(type, false);
  }

  /** Creates a reader that rejects every unknown key, also in nested options. */
  public static OptionReader strict(Class<?> type) {
    return new OptionReader(type, true);
  }

  /**
   * Refuses ids that are not strings under their exact names. Stored data may belong to the default
   * id despite such a setting, so applying it would start an empty member.
   */
  public static void requireExactIds(JsonObject typed, String... names) {
    for (String name : names) {
      for (Map.Entry<String, Object> entry : typed) {
        boolean isExact = entry.getKey().equals(name) && entry.getValue() instanceof String;
        if (!isExact
            && !isUnset(entry.getValue())
            && OptionNames.plain(entry.getKey()).equals(OptionNames.plain(name))) {
          throw new IllegalArgumentException(
              format(
                  "%s is %s, a form that has never set %s: remove it if this member has data,"
                      + " which is stored under the id that was in effect; for a new group, write"
                      + " \"%s\": \"%s\"",
                  entry.getKey(), entry.getValue(), name, name, entry.getValue()));
        }
      }
    }
  }

  private static boolean isUnset(Object value) {
    return value == null || (value instanceof String text && text.isBlank());
  }

  /**
   * Normalizes options.
   *
   * @return the normalized JSON; {@code typed} itself if it is already normalized
   * @throws IllegalArgumentException with the key as written, its value and the allowed values
   */
  public JsonObject read(JsonObject typed) {
    return !isStrict && isPlain(typed) ? typed : new Reading(typed).result();
  }

  /** Computed lazily, so that a startup without JSON options avoids the reflection. */
  private OptionShape shape() {
    return OptionShape.of(type);
  }

  private boolean isPlain(JsonObject typed) {
    return typed.stream()
        .allMatch(entry -> isPlain(shape().exact(entry.getKey()), entry.getValue()));
  }

  /** Returns whether the value needs no conversion. */
  private static boolean isPlain(Option option, Object value) {
    if (option == null || value == null) {
      return false;
    }
    if (option.isWhole()) {
      return value instanceof Integer || (value instanceof Long && option.type() == long.class);
    }
    if (option.type() == boolean.class) {
      return value instanceof Boolean;
    }
    if (option.type() == String.class) {
      return value instanceof String text && !text.isBlank() && text.equals(stripped(option, text));
    }
    if (option.type().isEnum()) {
      return value instanceof Enum<?>
          || (value instanceof String text && isConstant(option.type(), text));
    }
    if (List.class.isAssignableFrom(option.type())) {
      return value instanceof JsonArray list
          && list.stream()
              .allMatch(
                  element ->
                      option.element() == String.class
                          ? element instanceof String text && text.equals(text.strip())
                          : element instanceof JsonObject);
    }
    return value instanceof JsonObject;
  }

  private static boolean isConstant(Class<?> type, String text) {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(text)) {
        return true;
      }
    }
    return false;
  }

  /** Strips whitespace from names, but not from paths, where it may be significant. */
  private static String stripped(Option option, String text) {
    return NAME.matcher(option.name()).matches() ? text.strip() : text;
  }

  /** The normalization of one JSON object. */
  private final class Reading {
    private final JsonObject typed;
    private final JsonObject result = new JsonObject();
    private final List<String> mistakes = new ArrayList<>();

    Reading(JsonObject typed) {
      this.typed = nested(typed);
    }

    /** Expands dotted keys, such as {@code snapshots.entries}, into nested objects. */
    private JsonObject nested(JsonObject flat) {
      JsonObject objects = new JsonObject();
      List<String> dotted = new ArrayList<>();
      for (String key : flat.fieldNames()) {
        int dot = key.indexOf('.');
        boolean isPath = dot > 0 && shape().exact(key) == null && shape().similar(key) == null;
        Option outer = isPath ? shape().similar(key.substring(0, dot)) : null;
        if (outer == null || !(outer.isNested() || outer.element() != null)) {
          objects.put(key, flat.getValue(key));
        } else {
          dotted.add(key);
        }
      }
      for (String key : dotted) {
        String[] path = key.split("\\.", -1);
        String outer = shape().similar(path[0]).name();
        JsonObject inner = objects;
        for (int i = 0; i < path.length - 1; i++) {
          String name = i == 0 ? outer : path[i];
          JsonObject next =
              inner.getValue(name) instanceof JsonObject there ? there.copy() : new JsonObject();
          inner.put(name, next);
          inner = next;
        }
        inner.put(path[path.length - 1], flat.getValue(key));
      }
      return objects;
    }

    JsonObject result() {
      for (String key : typed.fieldNames()) {
        Option exact = shape().exact(key);
        Option option = exact != null ? exact : similar(key);
        if (option == null) {
          unknown(key);
        } else if (exact == null && typed.getValue(option.name()) != null) {
          mistakes.add(format("%s and %s are the same option: remove one", key, option.name()));
        } else {
          take(key, option, typed.getValue(key));
        }
      }
      if (!mistakes.isEmpty()) {
        throw new IllegalArgumentException(String.join("; ", mistakes));
      }
      return result;
    }

    /** A strict reader also accepts a duration without its suffix, if the value has a unit. */
    private Option similar(String key) {
      Option option = shape().similar(key);
      return option == null && isStrict && OptionText.hasUnit(typed.getValue(key))
          ? shape().similar(key + "Ms")
          : option;
    }

    private void unknown(String key) {
      String meant = OptionNames.nearest(key, shape().names());
      if (meant != null) {
        mistakes.add(format("unknown option %s; did you mean %s?", key, meant));
      } else if (isStrict) {
        mistakes.add(
            format("unknown option %s; choose from %s", key, String.join(", ", shape().names())));
      }
    }

    private void take(String key, Option option, Object value) {
      if (!isUnset(value)) {
        boolean isKept = !isStrict && isPlain(option, value) && !option.isNested();
        result.put(option.name(), isKept ? value : convert(key, option, value));
      } else if (value != null && VariableNames.protects(option.name())) {
        mistakes.add(key + VariableNames.UNPROTECTED);
      }
    }

    // --- values ----------------------------------------------------------------------------------

    private Object convert(String key, Option option, Object value) {
      if (option.isWhole()) {
        return whole(key, option, value);
      }
      if (option.type() == boolean.class) {
        return value instanceof Boolean ? value : OptionText.bool(key, value.toString());
      }
      if (option.type().isEnum()) {
        return OptionText.word(key, value.toString(), option.type());
      }
      if (option.type() == String.class) {
        return text(key, option, value);
      }
      if (List.class.isAssignableFrom(option.type())) {
        return elements(key, option, value);
      }
      if (option.isNested()) {
        return inner(key, option.type(), object(key, value));
      }
      return value;
    }

    /** Reads nested options. Those of other libraries are left to their own constructors. */
    private JsonObject inner(String key, Class<?> innerType, JsonObject object) {
      if (!isStrict || !innerType.getName().startsWith("io.vertxraft.")) {
        return OptionShape.read(innerType, object);
      }
      try {
        return strict(innerType).read(object);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
      }
    }

    private String text(String key, Option option, Object value) {
      boolean isDecimal = value instanceof Double || value instanceof Float;
      if (value instanceof Boolean || (isDecimal && option.name().equals("nodeId"))) {
        throw new IllegalArgumentException(
            format("%s is %s, which is ambiguous as text: put it in quotes", key, value));
      }
      return stripped(option, value.toString());
    }

    private JsonObject object(String key, Object value) {
      if (value instanceof JsonObject object) {
        return object;
      }
      try {
        return new JsonObject(value.toString());
      } catch (DecodeException e) {
        throw new IllegalArgumentException(format("%s must be an object", key), e);
      }
    }

    private Object whole(String key, Option option, Object value) {
      if (value instanceof Boolean || !(value instanceof Number || value instanceof String)) {
        throw new IllegalArgumentException(format("%s must be a number", key));
      }
      BigDecimal number =
          value instanceof String text
              ? OptionText.number(key, option.name(), text)
              : OptionText.decimal(key, option.name(), value.toString());
      BigInteger whole = number.setScale(0, RoundingMode.DOWN).toBigInteger();
      if (number.compareTo(new BigDecimal(whole)) != 0) {
        mistakes.add(format("%s must be a whole number", key));
      }
      if (number.abs().compareTo(LONG_MAX) > 0) {
        throw tooLarge(key, value);
      }
      long result = whole.longValueExact();
      if (option.type() == long.class) {
        return result;
      }
      if (result != (int) result) {
        throw tooLarge(key, value);
      }
      return (int) result;
    }

    private IllegalArgumentException tooLarge(String key, Object value) {
      return new IllegalArgumentException(format("%s is %s, which is too large", key, value));
    }

    private JsonArray elements(String key, Option option, Object value) {
      JsonArray all = new JsonArray();
      if (value instanceof JsonArray list) {
        list.forEach(element -> all.addAll(element(key, option, element)));
      } else if (value instanceof JsonObject object) {
        all.addAll(entries(key, option, object));
      } else {
        all.addAll(element(key, option, value));
      }
      return all;
    }

    /**
     * Converts an object to a list. Its keys are either list positions or the ids of the values.
     */
    private JsonArray entries(String key, Option option, JsonObject object) {
      JsonArray all = new JsonArray();
      if (object.fieldNames().stream().allMatch(name -> name.matches("\\d{1,9}"))) {
        object.fieldNames().stream()
            .sorted(Comparator.comparingInt(Integer::parseInt))
            .forEach(name -> all.addAll(element(key, option, object.getValue(name))));
        return all;
      }
      for (Map.Entry<String, Object> entry : object) {
        if (!(entry.getValue() instanceof String text)) {
          throw new IllegalArgumentException(
              format("%s must be a list of objects, or of strings such as id=host:port", key));
        }
        all.addAll(element(key, option, entry.getKey() + "=" + text.strip()));
      }
      return all;
    }

    private JsonArray element(String key, Option option, Object value) {
      JsonArray all = new JsonArray();
      if (value instanceof JsonObject object && option.element() != String.class) {
        return all.add(inner(key, option.element(), object));
      }
      if (value == null || value instanceof JsonObject || value instanceof JsonArray) {
        throw new IllegalArgumentException(format("%s has an element that is not a string", key));
      }
      String text = value.toString().strip();
      if (text.startsWith("[") && option.element() != String.class) {
        return elements(key, option, list(key, text));
      }
      if (text.startsWith("{") && option.element() != String.class) {
        return element(key, option, object(key, text));
      }
      for (String part : OptionText.list(text)) {
        boolean isText = option.element() == String.class || option.element().isEnum();
        all.add(isText ? part : OptionShape.parse(option.element(), part));
      }
      return all;
    }

    private JsonArray list(String key, String text) {
      try {
        return new JsonArray(text);
      } catch (DecodeException e) {
        throw new IllegalArgumentException(format("%s must be a list", key), e);
      }
    }
  }
}
