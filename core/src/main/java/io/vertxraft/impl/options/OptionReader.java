package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.compat.EarlierOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.OptionShape.Option;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Normalizes user-written JSON into the form that an option class reads. It accepts keys in any
 * spelling, numbers and booleans as text, units, and lists as text.
 *
 * <p>Earlier releases ignored many of these forms, so existing configurations may contain them.
 * Such a value now takes effect if it is valid. Otherwise the default stays and a warning names the
 * key. Warnings never include values, which may be secret.
 *
 * <p>Immutable; each option class has one instance.
 */
public final class OptionReader {
  private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  /** The options that are names. A {@code clusterName} is refused rather than stripped. */
  private static final Pattern NAME =
      Pattern.compile(".*(Id|ost|Header)|(?!cluster).*Name|address(Pattern)?|url");

  /** The treatment of values that cannot be parsed, and of unknown keys. */
  private enum Mode {
    /** Warns about both. */
    TOLERANT,
    /** Rejects the values, and warns about the keys. */
    NORMAL,
    /** Rejects both, also in nested options. */
    STRICT
  }

  private final Class<?> type;
  private final Consumer<JsonObject> check;
  private final Mode mode;
  private final Set<String> required;
  private final Set<String> fixed;
  private final Set<String> shared;

  private OptionReader(
      Class<?> type,
      Consumer<JsonObject> check,
      Mode mode,
      Set<String> required,
      Set<String> fixed,
      Set<String> shared) {
    this.type = type;
    this.check = check;
    this.mode = mode;
    this.required = required;
    this.fixed = fixed;
    this.shared = shared;
  }

  /**
   * Creates a reader that rejects values it cannot parse.
   *
   * @param type the option class, whose setters, components or else getters define the options
   * @param check throws if the given values are invalid, and ignores missing ones
   */
  public static OptionReader of(Class<?> type, Consumer<JsonObject> check) {
    return new OptionReader(type, check, Mode.NORMAL, Set.of(), Set.of(), Set.of());
  }

  /**
   * Creates a reader for configuration that no earlier release has accepted. It rejects unknown
   * keys and every value that it cannot take as written, also in nested options.
   */
  public static OptionReader strict(Class<?> type) {
    return new OptionReader(type, values -> {}, Mode.STRICT, Set.of(), Set.of(), Set.of());
  }

  /**
   * Returns a reader for a class whose earlier releases ignored values of the wrong type. Such a
   * value keeps the default, with a warning, if it cannot be parsed.
   */
  public OptionReader tolerant() {
    return new OptionReader(type, check, Mode.TOLERANT, required, fixed, shared);
  }

  /** Returns a reader for which these options have no default, so invalid values are rejected. */
  public OptionReader requiring(String... names) {
    return new OptionReader(type, check, mode, Set.of(names), fixed, shared);
  }

  /**
   * Returns a reader that keeps ignoring the previously ignored forms of these options, because
   * data may have been written under the default.
   */
  public OptionReader fixing(String... names) {
    return new OptionReader(type, check, mode, required, Set.of(names), shared);
  }

  /**
   * Returns a reader that warns when a previously ignored form of these options takes effect,
   * because members that still run an earlier release would use another value.
   */
  public OptionReader sharing(String... names) {
    return new OptionReader(type, check, mode, required, fixed, Set.of(names));
  }

  /**
   * Normalizes options.
   *
   * @return the normalized JSON; {@code typed} itself if it is already normalized
   * @throws IllegalArgumentException with the key as written, its value and the allowed values
   */
  public JsonObject read(JsonObject typed) {
    return mode != Mode.STRICT && isPlain(typed) ? typed : new Reading(typed).result();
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

  /** A value in a form that earlier releases ignored. */
  private record Late(String key, Option option, Object value) {}

  /** The normalization of one JSON object. */
  private final class Reading {
    private final JsonObject typed;
    private final JsonObject result = new JsonObject();
    private final List<Late> late = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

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
          warnings.add(format("%s is overridden by %s", key, option.name()));
        } else {
          take(key, option, typed.getValue(key));
        }
      }
      takeLate();
      if (mode == Mode.STRICT && !warnings.isEmpty()) {
        throw new IllegalArgumentException(String.join("; ", warnings));
      }
      if (!warnings.isEmpty()) {
        Logs.of(type)
            .log(
                System.Logger.Level.WARNING,
                "{0}: {1}",
                type.getSimpleName(),
                String.join("; ", warnings));
      }
      return result;
    }

    /** A strict reader also accepts a duration without its suffix, if the value has a unit. */
    private Option similar(String key) {
      Option option = shape().similar(key);
      return option == null && mode == Mode.STRICT && OptionText.hasUnit(typed.getValue(key))
          ? shape().similar(key + "Ms")
          : option;
    }

    private void unknown(String key) {
      String meant = OptionNames.nearest(key, shape().names());
      if (meant != null) {
        warnings.add(format("unknown option %s; did you mean %s?", key, meant));
      } else if (mode == Mode.STRICT) {
        warnings.add(
            format("unknown option %s; choose from %s", key, String.join(", ", shape().names())));
      }
    }

    private void take(String key, Option option, Object value) {
      if (value == null || (value instanceof String text && text.isBlank())) {
        if (value != null && VariableNames.protects(option.name())) {
          Logs.of(OptionReader.class)
              .log(Level.WARNING, "SECURITY: " + key + VariableNames.UNPROTECTED);
        }
        return;
      }
      boolean isExact = key.equals(option.name());
      if (mode == Mode.STRICT) {
        result.put(option.name(), convert(key, option, value));
        return;
      }
      if (isExact && isPlain(option, value) && !option.isNested()) {
        result.put(key, value);
        return;
      }
      boolean wasIgnored =
          !isExact
              || (mode == Mode.TOLERANT
                  && EarlierOptions.ignored(value, option.type(), option.isNested()));
      if (wasIgnored && fixed.contains(option.name())) {
        warnings.add(
            format(
                "%s keeps its default, because data may be stored under it: for a new"
                    + " directory, write %s with the value in quotes",
                key, option.name()));
        return;
      }
      Object read;
      try {
        read = convert(key, option, value);
      } catch (IllegalArgumentException e) {
        boolean mustRefuse =
            !wasIgnored || required.contains(option.name()) || option.type().isEnum();
        if (mustRefuse) {
          throw e;
        }
        warnings.add(format("%s has a value that cannot be read, and keeps its default", key));
        return;
      }
      if (wasIgnored && !required.contains(option.name())) {
        late.add(new Late(key, option, read));
      } else {
        result.put(option.name(), read);
      }
    }

    /** Applies the previously ignored values that are valid together with the other options. */
    private void takeLate() {
      if (late.isEmpty()) {
        return;
      }
      JsonObject all = result.copy();
      late.forEach(one -> all.put(one.option().name(), one.value()));
      if (!fits(result) || fits(all)) {
        // If the other options are invalid, validation fails either way.
        late.forEach(this::use);
        return;
      }
      for (Late one : late) {
        JsonObject more = result.copy().put(one.option().name(), one.value());
        if (fits(more)) {
          use(one);
        } else {
          warnings.add(
              format("%s has a value that is not allowed, and keeps its default", one.key()));
        }
      }
    }

    private void use(Late one) {
      result.put(one.option().name(), one.value());
      if (shared.contains(one.option().name())) {
        warnings.add(
            format(
                "%s is applied, although earlier releases ignored it in this form: make sure"
                    + " that all members use the same value",
                one.key()));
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
      if (mode != Mode.STRICT || !innerType.getName().startsWith("io.vertxraft.")) {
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
      if (value instanceof Boolean || (isDecimal && required.contains(option.name()))) {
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
        warnings.add(
            format(
                mode == Mode.STRICT
                    ? "%s must be a whole number"
                    : "%s is truncated to a whole number",
                key));
      }
      if (number.abs().compareTo(LONG_MAX) > 0) {
        throw tooLarge(key, value);
      }
      long result = whole.longValueExact();
      if (option.type() == long.class) {
        return result;
      }
      return result == (int) result
          ? (Object) (int) result
          : mostAllowed(key, option, value, result);
    }

    /** Clamps a number that overflows an int, if it has worked before. */
    private Object mostAllowed(String key, Option option, Object value, long number) {
      boolean ran =
          mode != Mode.STRICT
              && EarlierOptions.accepted(value, number, low -> fitsAlone(option, low));
      if (!ran || number < 0 || !fitsAlone(option, Integer.MAX_VALUE)) {
        throw tooLarge(key, value);
      }
      warnings.add(format("%s exceeds the maximum, which is used instead", key));
      return Integer.MAX_VALUE;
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

  private boolean fitsAlone(Option option, Object value) {
    return fits(new JsonObject().put(option.name(), value));
  }

  private boolean fits(JsonObject values) {
    try {
      check.accept(values);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
