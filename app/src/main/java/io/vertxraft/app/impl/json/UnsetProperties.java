package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.json.EmptyProperty.Kind;
import io.vertxraft.app.impl.types.StoredClass;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * Ignores an unknown property of a write, query or task that is unset, so that a member whose class
 * lacks it can decode the call. It is unset if it is null, or if it is false, 0 or empty and has no
 * mark of {@link EmptyValues}. The sender does not omit it instead, because the log would then get
 * the defaults of whichever class reads it later. Also ignores any value of a discarded component,
 * which a timer or a caller of the previous release may hold.
 */
final class UnsetProperties extends DeserializationProblemHandler {
  /**
   * The marks of this thread's read. An attribute of the reader would not reach a nested read,
   * which an application's deserializer can start through the parser's codec.
   */
  private static final ThreadLocal<Marks> MARKS = new ThreadLocal<>();

  /** Finds the marks once, and only if a property is unknown. */
  private static final class Marks {
    private final Buffer json;
    private Set<String> keys;

    Marks(Buffer json) {
      this.json = json;
    }

    boolean has(String key) {
      if (keys == null) {
        keys = EmptyValues.markedIn(json);
      }
      return keys.contains(key);
    }
  }

  private final Map<Class<?>, StoredClass> classes;

  UnsetProperties(Map<Class<?>, StoredClass> classes) {
    this.classes = classes;
  }

  /** Runs a decoder whose mapper has this handler, which then obeys the marks in the JSON. */
  static Object decode(Buffer json, Codec.Step<Buffer, Object> decoder) throws Exception {
    Marks outer = MARKS.get();
    MARKS.set(new Marks(json));
    try {
      return decoder.apply(json);
    } finally {
      MARKS.set(outer);
    }
  }

  /** Jackson passes the instance that has an unknown property, or its class. */
  static Class<?> classOf(Object owner) {
    return owner instanceof Class<?> type ? type : owner.getClass();
  }

  static void skipValue(JsonParser in) throws IOException {
    firstToken(in);
    in.skipChildren();
  }

  /** A deserializer that has buffered the value passes a parser that is before it. */
  private static JsonToken firstToken(JsonParser in) throws IOException {
    return in.hasCurrentToken() ? in.currentToken() : in.nextToken();
  }

  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser in,
      JsonDeserializer<?> deserializer,
      Object owner,
      String name)
      throws IOException {
    StoredClass stored = classes.get(classOf(owner));
    if (stored != null && stored.discards(name)) {
      skipValue(in);
      return true;
    }
    if (firstToken(in) == JsonToken.VALUE_NULL) {
      return true;
    }
    Kind kind = kindOf(in);
    Marks marks = MARKS.get();
    return kind != null && (marks == null || !marks.has(kind.keyOf(name)));
  }

  /** Returns null unless the value is false, 0 or empty. */
  private static Kind kindOf(JsonParser in) throws IOException {
    return switch (in.currentToken()) {
      case VALUE_FALSE -> Kind.FALSE;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
          in.getDecimalValue().signum() == 0 ? Kind.ZERO : null;
      case VALUE_STRING ->
          in.getTextLength() == 0 ? Kind.EMPTY : in.getText().equals("\0") ? Kind.ZERO_CHAR : null;
      case START_ARRAY, START_OBJECT -> in.nextToken().isStructEnd() ? Kind.EMPTY : null;
      default -> null;
    };
  }
}
