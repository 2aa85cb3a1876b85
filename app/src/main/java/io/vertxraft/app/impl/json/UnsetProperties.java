package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import io.vertxraft.app.impl.types.StoredClass;
import java.io.IOException;
import java.util.Map;

/**
 * Ignores an unknown property of a write or query that is null, 0, false or empty, so that a member
 * whose class lacks it can decode the call. The sender does not omit it instead, because the log
 * would then get the defaults of whichever class reads it later. Also ignores any value of a
 * discarded component, which a timer or a caller of the previous release may hold.
 */
final class UnsetProperties extends DeserializationProblemHandler {
  private final Map<Class<?>, StoredClass> classes;

  UnsetProperties(Map<Class<?>, StoredClass> classes) {
    this.classes = classes;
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
    return switch (firstToken(in)) {
      case VALUE_NULL, VALUE_FALSE -> true;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDecimalValue().signum() == 0;
      case VALUE_STRING -> in.getTextLength() == 0;
      case START_ARRAY, START_OBJECT -> in.nextToken().isStructEnd();
      default -> false;
    };
  }
}
