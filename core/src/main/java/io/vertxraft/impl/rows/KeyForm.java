package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads the keys that an operator types, without the application's classes.
 *
 * <p>A key of one part is its text, with or without the quotes of JSON: {@code ada}. A record is an
 * object as {@link RowJson} prints it, {@code {"bin":{"sku":"a"},"lot":7}}, or an array of its
 * parts, {@code ["a",7]}.
 *
 * @param owner the name of the container or index
 * @param parts none for a single value, which has no key
 */
public record KeyForm(String owner, List<Part> parts) {
  /** The form of the ids of timers. */
  public static final KeyForm TIMERS =
      new KeyForm(RowIndex.TIMERS, List.of(new Part("", KeyKind.LONG)));

  private static final JsonFactory PARSERS = new JsonFactory();
  private static final int CHARS_MAX = 8 * KeyBytes.BYTES_MAX;

  /**
   * A part of a key.
   *
   * @param name such as {@code bin.sku}; empty if the key is no record
   * @param constants those of an enum in this release; a key may have one of another release
   * @param isNullable true only in an index that includes nulls
   */
  public record Part(String name, KeyKind kind, List<String> constants, boolean isNullable) {
    private static final int CONSTANTS_SHOWN = 12;

    /** Creates a part that is never null. */
    public Part(String name, KeyKind kind) {
      this(name, kind, List.of(), false);
    }

    /** Returns this part under another name. */
    public Part named(String other) {
      return new Part(other, kind, constants, isNullable);
    }

    /** Returns this part, which may be null. */
    public Part orNull() {
      return new Part(name, kind, constants, true);
    }

    private String example() {
      return constants.isEmpty() ? kind.example() : constants.get(0);
    }

    private String describe() {
      String more = constants.size() > CONSTANTS_SHOWN ? " | ..." : "";
      return constants.isEmpty()
          ? kind.describe()
          : constants.stream().limit(CONSTANTS_SHOWN).collect(Collectors.joining(" | ", "", more));
    }
  }

  /** Returns the form of a container that is known only from a snapshot or another release. */
  public static KeyForm of(String container, List<String> keyParts, Map<String, String> types) {
    if (container.equals(RowIndex.TIMERS)) {
      return TIMERS;
    } else if (RowIndex.WITH_TEXT_KEYS.contains(container)) {
      return new KeyForm(container, List.of(new Part("", KeyKind.STRING)));
    }
    String key = "." + container + "[key]";
    List<Part> parts = new ArrayList<>();
    for (String name : keyParts.isEmpty() ? List.of("") : keyParts) {
      KeyKind kind = KeyKind.named(types.get(name.isEmpty() ? key : key + "." + name));
      if (kind != null) {
        parts.add(new Part(name, kind));
      }
    }
    return new KeyForm(container, parts);
  }

  /** Returns the names of the parts of a record; otherwise none. */
  public List<String> names() {
    return parts.stream().map(Part::name).filter(name -> !name.isEmpty()).toList();
  }

  private boolean isRecord() {
    return !names().isEmpty();
  }

  /** Returns the JSON of a key, or null for that of a single value. */
  public String print(byte[] key) {
    return RowJson.key(owner, names(), key);
  }

  /** Returns the JSON of an example with every part; null for a single value. */
  public String template() {
    KeyBytes key = KeyBytes.unlimited();
    parts.forEach(part -> key.add(part.kind().parse(part.example())));
    return print(key.toArray());
  }

  /** Returns the valid form, such as {@code {"id": Long}}; null for a single value. */
  public String describe() {
    if (!isRecord()) {
      return parts.isEmpty() ? null : parts.get(0).describe();
    }
    return parts.stream()
        .map(part -> format("\"%s\": %s", part.name(), part.describe()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /**
   * Returns the bytes of a whole key, or those with which all keys of a prefix begin. A prefix is
   * the first parts of a record as an object or array, or the start of a first part that is a
   * string. Only a string keeps the spaces around it.
   *
   * @param text null for the key of a single value
   * @param texts maps the parts that are strings
   * @throws IllegalArgumentException naming the valid form, and not the text
   */
  public byte[] encode(String text, boolean isPrefix, UnaryOperator<String> texts) {
    try {
      List<String> tokens = text == null ? List.of() : tokens(text);
      require(isPrefix ? tokens.size() <= parts.size() : tokens.size() == parts.size());
      KeyBytes out = KeyBytes.unlimited();
      if (isPrefix && !isStructure(text) && parts.get(0).kind() == KeyKind.STRING) {
        return out.addTextPrefix(texts.apply(tokens.get(0))).toArray();
      }
      for (int i = 0; i < tokens.size(); i++) {
        String token = tokens.get(i);
        require(token != null || parts.get(i).isNullable());
        Object value = token == null ? null : parts.get(i).kind().parse(token);
        out.add(value instanceof String string ? texts.apply(string) : value);
      }
      return out.toArray();
    } catch (IOException | RuntimeException quotesTheKey) {
      throw new IllegalArgumentException(misfit(isPrefix));
    }
  }

  private String misfit(boolean isPrefix) {
    if (parts.isEmpty()) {
      return format("%s is a single value: omit the key", owner);
    }
    return format(
        "the %s does not fit %s: use %s%s",
        isPrefix ? "prefix" : "key",
        owner,
        describe(),
        isPrefix && isRecord() ? ", or its first parts" : "");
  }

  private boolean isStructure(String text) {
    String start = text.stripLeading();
    return isRecord() && (start.startsWith("{") || start.startsWith("["));
  }

  /** Returns the text of each of the first parts, or null for one that is null. */
  private List<String> tokens(String text) throws IOException {
    require(text.length() <= CHARS_MAX);
    if (!isStructure(text) && !text.startsWith("\"")) {
      return List.of(text);
    }
    try (JsonParser in = PARSERS.createParser(text)) {
      List<String> tokens =
          in.nextToken() == JsonToken.VALUE_STRING ? List.of(in.getText()) : readRecord(in);
      require(in.nextToken() == null);
      return tokens;
    }
  }

  private List<String> readRecord(JsonParser in) throws IOException {
    Map<String, String> byName = new HashMap<>();
    if (in.hasToken(JsonToken.START_OBJECT)) {
      read(in, "", byName);
    } else {
      while (in.nextToken() != JsonToken.END_ARRAY) {
        read(in, parts.get(byName.size()).name(), byName);
      }
    }
    List<String> first = names().subList(0, byName.size());
    require(byName.keySet().containsAll(first));
    return first.stream().map(byName::get).toList();
  }

  /** Adds the current value under its name, or each scalar of an object under a dotted name. */
  private static void read(JsonParser in, String name, Map<String, String> byName)
      throws IOException {
    if (in.hasToken(JsonToken.START_OBJECT)) {
      for (String inner; (inner = in.nextFieldName()) != null; ) {
        in.nextToken();
        read(in, name.isEmpty() ? inner : name + "." + inner, byName);
      }
    } else {
      require(in.currentToken().isScalarValue() && !byName.containsKey(name));
      byName.put(name, in.hasToken(JsonToken.VALUE_NULL) ? null : in.getText());
    }
  }

  /** Ends the parsing, for which {@link #encode} has one message. */
  private static void require(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException();
    }
  }
}
