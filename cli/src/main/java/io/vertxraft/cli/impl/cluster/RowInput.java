package io.vertxraft.cli.impl.cluster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.vertxraft.cli.impl.RowFilterOptions;
import io.vertxraft.impl.options.OptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reads the JSON in the arguments of {@code raftctl rows}, and keeps the digits of its numbers. */
final class RowInput {
  private static final JsonFactory PARSERS =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
  private static final Set<String> NAMES_OF_A_LINE = Set.of("container", "key", "value");

  /** The JSON of a value, and that of its key if the argument has one. */
  record Row(String key, String value) {}

  private RowInput() {}

  /** Returns an argument, or for {@code @FILE} the text of the file; null for null. */
  static String json(String argument) throws IOException {
    if (argument == null || !argument.startsWith("@")) {
      return RowFilterOptions.intact(argument);
    }
    Path file = Path.of(argument.substring(1));
    return OptionText.ofFile(file.toString(), Files.readAllBytes(file));
  }

  /** Like {@link #json}, but also takes apart a line that is printed for a container. */
  static Row row(String container, String argument) throws IOException {
    String json = json(argument);
    try {
      Row line = json == null ? null : line(container, json);
      return line == null ? new Row(null, json) : line;
    } catch (JsonProcessingException reportedByTheMember) {
      return new Row(null, json);
    }
  }

  private static Row line(String container, String json) throws IOException {
    try (JsonParser in = PARSERS.createParser(json.toCharArray())) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        return null;
      }
      String named = null;
      Map<String, String> parts = new HashMap<>();
      for (String name; (name = in.nextFieldName()) != null; ) {
        in.nextToken();
        int start = (int) in.currentTokenLocation().getCharOffset();
        in.skipChildren().finishToken();
        if (!NAMES_OF_A_LINE.contains(name)) {
          return null;
        } else if (name.equals("container")) {
          named = in.getText();
        } else {
          parts.put(name, json.substring(start, (int) in.currentLocation().getCharOffset()));
        }
      }
      return container.equals(named) && parts.containsKey("value") && in.nextToken() == null
          ? new Row(parts.get("key"), parts.get("value"))
          : null;
    }
  }
}
