package io.vertxraft.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.util.Map;

/** The part of {@link Redaction} that needs Jackson Databind. */
public final class MappingFailures {
  private MappingFailures() {}

  static Exception replace(JsonProcessingException json, Class<?> type, boolean isOwnJson) {
    if (!(json instanceof JsonMappingException failure)) {
      return json;
    }
    String path = path(failure);
    String place = path.startsWith(".") ? "field " + path.substring(1) : "value" + path;
    String problem = problem(failure, isOwnJson) + Redaction.position(failure);
    String message = format("%s of %s: %s", place, type.getSimpleName(), problem);
    Throwable cause = Redaction.parserProblem(json.getCause()) == null ? json.getCause() : null;
    return copy(failure, message, cause);
  }

  /** Keeps the class that callers catch, and the fields that its message does not print. */
  private static Exception copy(JsonMappingException failure, String message, Throwable cause) {
    if (failure instanceof InvalidFormatException bad) {
      return new InvalidFormatException(null, message, bad.getValue(), bad.getTargetType());
    } else if (failure instanceof InvalidTypeIdException id) {
      return new InvalidTypeIdException(null, message, id.getBaseType(), id.getTypeId());
    } else if (failure instanceof UnrecognizedPropertyException unknown) {
      return new UnrecognizedPropertyException(
          null, message, null, unknown.getReferringClass(), unknown.getPropertyName(), null);
    } else if (failure instanceof MismatchedInputException mismatch) {
      return MismatchedInputException.from(null, mismatch.getTargetType(), message);
    } else if (failure instanceof ValueInstantiationException creation) {
      return ValueInstantiationException.from(null, message, creation.getType(), cause);
    } else if (failure instanceof InvalidDefinitionException bad) {
      return InvalidDefinitionException.from((JsonParser) null, message, bad.getType())
          .withCause(cause);
    }
    return new JsonMappingException(null, message, cause);
  }

  /** Returns a path such as {@code .tags[*].name}, with {@code [*]} for map keys and indexes. */
  public static String path(JsonMappingException failure) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < failure.getPath().size() && path.length() < 200; i++) {
      JsonMappingException.Reference step = failure.getPath().get(i);
      Object from = step.getFrom();
      boolean isKey =
          from instanceof Class<?> c ? Map.class.isAssignableFrom(c) : from instanceof Map;
      path.append(isKey || step.getFieldName() == null ? "[*]" : "." + step.getFieldName());
    }
    return path.toString();
  }

  /** Returns the kind of mismatch, or the text of the class, constructor or codec that failed. */
  public static String problem(JsonMappingException failure, boolean isOwnJson) {
    if (failure instanceof PropertyBindingException unknown) {
      // The name tells an operator which release has written the JSON.
      return format(
          "%s has no property '%s'",
          unknown.getReferringClass().getName(), unknown.getPropertyName());
    } else if (failure instanceof InvalidTypeIdException id) {
      return isOwnJson || id.getTypeId() == null
          ? id.getOriginalMessage()
          : "unknown subtype of " + id.getBaseType().getRawClass().getSimpleName();
    } else if (failure instanceof MismatchedInputException mismatch) {
      Class<?> target = mismatch.getTargetType();
      String name = target == null ? "another type" : target.getSimpleName();
      if (failure instanceof InvalidFormatException bad) {
        return isOwnJson && target != null && target.isEnum()
            ? format("%s has no constant %s", name, bad.getValue())
            : "expected " + name;
      }
      return format("expected %s, but content is missing, null, extra or of another type", name);
    }
    String ofParser = Redaction.parserProblem(failure.getCause());
    return ofParser == null ? failure.getOriginalMessage() : ofParser;
  }
}
