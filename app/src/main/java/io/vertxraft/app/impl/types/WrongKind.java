package io.vertxraft.app.impl.types;

import com.fasterxml.jackson.core.JsonToken;

/** JSON has another kind of value than its type reads. The message never quotes the value. */
final class WrongKind extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  WrongKind(JsonToken found, String expected) {
    this("it has " + describe(found) + " instead of " + expected);
  }

  WrongKind(String message) {
    super(message);
  }

  /** Names what a token begins; null is the end of the input. */
  static String describe(JsonToken token) {
    return token == null
        ? "the end of the value"
        : switch (token) {
          case START_OBJECT -> "an object";
          case START_ARRAY -> "a list";
          case END_ARRAY -> "the end of a list";
          case VALUE_STRING -> "a text";
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "a number";
          case VALUE_TRUE, VALUE_FALSE -> "a boolean";
          case VALUE_NULL -> "null";
          default -> "a part of an object";
        };
  }
}
