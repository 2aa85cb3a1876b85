package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Parses a JSON configuration file with comments and trailing commas, in UTF-8 or UTF-16. It reads
 * tokens because a {@link JsonObject} hides repeated keys and turns {@code 50.000} into {@code
 * 50.0}.
 */
final class JsonConfig {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  private JsonConfig() {}

  /** Returns whether an object begins after any leading comments. */
  static boolean isJson(byte[] content) {
    try (JsonParser parser = FACTORY.createParser(content)) {
      return parser.nextToken() == JsonToken.START_OBJECT;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns the top-level entries in file order.
   *
   * @throws IllegalArgumentException with the line of a syntax error
   */
  static List<ConfigEntry> parse(byte[] content) throws IOException {
    try (JsonParser parser = FACTORY.createParser(content)) {
      parser.nextToken();
      List<ConfigEntry> entries = entries(parser);
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "there is more text after the closing brace");
      }
      return entries;
    } catch (JsonProcessingException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      boolean hasBackslash =
          new String(content, UTF_8).lines().skip(line - 1).findFirst().orElse("").contains("\\");
      throw new IllegalArgumentException(
          format(
              "it is not a JSON object: line %d: %s%s",
              line,
              e.getOriginalMessage().lines().findFirst().orElse(""),
              hasBackslash ? "; in a path, write / or \\\\ for each backslash" : ""),
          e);
    }
  }

  private static List<ConfigEntry> entries(JsonParser parser) throws IOException {
    List<ConfigEntry> entries = new ArrayList<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      int line = parser.currentTokenLocation().getLineNr();
      String key = parser.currentName();
      parser.nextToken();
      entries.add(new ConfigEntry(line, key, value(parser), null, null));
    }
    return entries;
  }

  private static Object value(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_NULL -> null;
      case VALUE_NUMBER_FLOAT ->
          OptionText.hasThousandsPoint(parser.getText())
              ? parser.getText()
              : Double.toString(parser.getDoubleValue());
      default -> parser.getText();
    };
  }

  private static JsonObject object(JsonParser parser) throws IOException {
    JsonObject object = new JsonObject();
    for (ConfigEntry entry : entries(parser)) {
      String key = entry.key();
      if (object.containsKey(key) && !Objects.equals(object.getValue(key), entry.value())) {
        throw new IllegalArgumentException(
            format("line %d: '%s' appears twice: remove one", entry.line(), key));
      }
      object.put(key, entry.value());
    }
    return object;
  }

  private static JsonArray array(JsonParser parser) throws IOException {
    JsonArray array = new JsonArray();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(value(parser));
    }
    return array;
  }
}
