package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import java.io.IOException;

/**
 * Ignores an unknown property of a write or query that is null, 0, false or empty, so that a member
 * whose class lacks it can decode the call. The sender does not omit it instead, because the log
 * would then get the defaults of whichever class reads it later.
 */
final class UnsetProperties extends DeserializationProblemHandler {
  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser in,
      JsonDeserializer<?> deserializer,
      Object owner,
      String name)
      throws IOException {
    // A deserializer that has buffered the value passes a parser that is before it.
    JsonToken value = in.hasCurrentToken() ? in.currentToken() : in.nextToken();
    return switch (value) {
      case VALUE_NULL, VALUE_FALSE -> true;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDecimalValue().signum() == 0;
      case VALUE_STRING -> in.getTextLength() == 0;
      case START_ARRAY, START_OBJECT -> in.nextToken().isStructEnd();
      default -> false;
    };
  }
}
