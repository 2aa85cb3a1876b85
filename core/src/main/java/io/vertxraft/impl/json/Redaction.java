package io.vertxraft.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.exc.StreamReadException;
import com.fasterxml.jackson.core.exc.StreamWriteException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.vertx.core.json.DecodeException;
import java.time.DateTimeException;
import java.time.format.DateTimeParseException;

/** Replaces the exceptions of parsers, which quote their input. Works without Jackson Databind. */
public final class Redaction {
  private Redaction() {}

  /** Returns a failure to encode or decode a {@code type} without values and map keys. */
  public static <E extends Exception> E of(E failure, Class<?> type) {
    return of(failure, type, false);
  }

  /**
   * Returns the failure without data in its text. A rare subclass becomes its superclass.
   *
   * @param isOwnJson whether the application's classes wrote the JSON, so that an unknown subtype
   *     or enum constant is no data
   */
  @SuppressWarnings("unchecked") // a replacement is checked only if the failure is
  public static <E extends Exception> E of(E failure, Class<?> type, boolean isOwnJson) {
    if (failure instanceof StreamConstraintsException || failure instanceof StreamWriteException) {
      return failure;
    } else if (failure instanceof StreamReadException read) {
      return (E) copy(read, parserProblem(read) + position(read));
    } else if (failure instanceof JsonProcessingException json) {
      return (E) MappingFailures.replace(json, type, isOwnJson);
    } else if (failure instanceof NumberFormatException) {
      return (E) new NumberFormatException(parserProblem(failure));
    } else if (failure instanceof DateTimeParseException time) {
      return (E)
          new DateTimeParseException(
              parserProblem(time), time.getParsedString(), time.getErrorIndex());
    } else if (failure instanceof DateTimeException) {
      return (E) new DateTimeException(parserProblem(failure));
    } else if (failure.getCause() instanceof JsonProcessingException json) {
      // Vert.x and ObjectMapper.convertValue repeat the message of the cause.
      Exception cause = of(json, type, isOwnJson);
      if (failure instanceof DecodeException) {
        return (E) new DecodeException(cause.getMessage(), cause);
      } else if (failure instanceof IllegalArgumentException) {
        return (E) new IllegalArgumentException(cause.getMessage(), cause);
      }
    }
    return failure;
  }

  private static Exception copy(StreamReadException failure, String message) {
    if (failure instanceof InputCoercionException range) {
      return new InputCoercionException(null, message, range.getInputType(), range.getTargetType());
    }
    return failure instanceof JsonEOFException end
        ? new JsonEOFException(null, end.getTokenBeingDecoded(), message)
        : new JsonParseException(null, message);
  }

  /** Returns the text that replaces a parser's message; null for any other exception. */
  static String parserProblem(Throwable failure) {
    if (failure instanceof InputCoercionException range) {
      return "a number is out of the range of " + range.getTargetType();
    } else if (failure instanceof StreamReadException) {
      return "malformed JSON";
    } else if (failure instanceof NumberFormatException) {
      return "not a valid number of this type";
    }
    return failure instanceof DateTimeException ? "not a valid date, time, duration or zone" : null;
  }

  static String position(JsonProcessingException failure) {
    JsonLocation at = failure.getLocation();
    boolean isKnown = at != null && at.getLineNr() > 0 && at.getColumnNr() > 0;
    return isKnown ? format(" (line %d, column %d)", at.getLineNr(), at.getColumnNr()) : "";
  }
}
