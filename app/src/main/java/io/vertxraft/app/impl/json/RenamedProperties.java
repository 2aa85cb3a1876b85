package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Reads a reply or event that may come from another release. An object may have unknown properties
 * or lack known ones, but not both: that is a renamed property, which would be read as null or 0.
 */
final class RenamedProperties {
  private final ObjectMapper writer;
  private final ObjectReader strict;
  private final ObjectReader lenient;

  /**
   * Creates the reader of one type.
   *
   * @param receiver has a {@link ReportingUnknown}
   * @param writer writes the type as a member does
   */
  RenamedProperties(ObjectMapper receiver, ObjectMapper writer, JavaType type) {
    this.writer = writer;
    this.strict =
        receiver
            .readerFor(type)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    this.lenient = strict.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  /** Overrides {@code @JsonIgnoreProperties(ignoreUnknown = true)}, which would hide a rename. */
  @SuppressWarnings("serial")
  static final class ReportingUnknown extends BeanDeserializerModifier {
    @Override
    public BeanDeserializerBuilder updateBuilder(
        DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
      builder.setIgnoreUnknownProperties(false);
      return builder;
    }
  }

  Object read(byte[] json) throws IOException {
    try {
      return SurrogateReader.readValue(strict, json);
    } catch (IOException unknownProperty) {
      Object value = SurrogateReader.readValue(lenient, json);
      byte[] own = writer.writerFor(strict.getValueType()).writeValueAsBytes(value);
      compare(tree(json), tree(own));
      return value;
    }
  }

  private JsonNode tree(byte[] json) throws IOException {
    return (JsonNode) SurrogateReader.readValue(writer.readerFor(JsonNode.class), json);
  }

  private static boolean isZero(JsonNode value) {
    return value.equals(BooleanNode.FALSE) || (value.isNumber() && value.doubleValue() == 0);
  }

  /**
   * Returns whether an unknown value may belong to a property that the JSON lacks, and that was
   * read as another value. An equal one would have been read through an alias.
   */
  private static boolean mayBeLost(List<JsonNode> unknown, JsonNode read) {
    // A primitive that is read as its zero has lost no false or 0, but a null has.
    List<JsonNode> values =
        unknown.stream().filter(each -> !each.isNull() && !(isZero(each) && isZero(read))).toList();
    return !values.isEmpty() && !values.contains(read);
  }

  private static void compare(JsonNode received, JsonNode own) {
    if (received.isArray() && own.isArray() && received.size() == own.size()) {
      for (int i = 0; i < own.size(); i++) {
        compare(received.get(i), own.get(i));
      }
    } else if (received.isObject()) {
      List<JsonNode> unknown =
          received.properties().stream()
              .filter(each -> !own.has(each.getKey()))
              .map(Map.Entry::getValue)
              .toList();
      for (Map.Entry<String, JsonNode> each : own.properties()) {
        if (received.has(each.getKey())) {
          compare(received.get(each.getKey()), each.getValue());
        } else if (mayBeLost(unknown, each.getValue())) {
          throw new IllegalArgumentException(
              format(
                  "it lacks the property %s and has an unknown one, so another release has written"
                      + " it: retry after the upgrade, or give the former name with @JsonAlias",
                  each.getKey()));
        }
      }
    }
  }
}
