package io.vertxraft.app.impl.json.values;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Takes Jackson's trees apart, so that their nodes have marks like any other value. */
public final class JsonNodes {
  private static final ObjectMapper PLAIN = new ObjectMapper(JsonText.textFactory());

  private JsonNodes() {}

  /** Returns the tree that stands for the JSON of a {@code POJONode}; null if that loses digits. */
  public static JsonNode plain(String json) {
    try {
      JsonNode tree = PLAIN.readTree(json);
      return PLAIN.writeValueAsString(tree).equals(json) ? tree : null;
    } catch (JsonProcessingException notJson) {
      return null;
    }
  }

  /** Returns the children of a node in a map or list, its number or bytes, or else the node. */
  public static Object contentOf(JsonNode node) {
    if (node.isObject()) {
      Map<String, JsonNode> children = new LinkedHashMap<>();
      node.properties().forEach(each -> children.put(each.getKey(), each.getValue()));
      return children;
    }
    if (node.isArray()) {
      return IntStream.range(0, node.size()).mapToObj(node::get).toList();
    }
    return node instanceof BinaryNode bytes
        ? bytes.binaryValue()
        : node.isNumber() ? node.numberValue() : node;
  }

  /**
   * Reads a node whose mark has a type or null; returns null for a token that needs no more than
   * Jackson's deserializer.
   */
  public static JsonNode read(JsonParser in, String type, DeserializationContext context)
      throws IOException {
    JsonNodeFactory nodes = context.getNodeFactory();
    if (in.isExpectedStartObjectToken()) {
      ObjectNode object = nodes.objectNode();
      while (in.nextValue() != JsonToken.END_OBJECT) {
        object.set(in.currentName(), context.readValue(in, JsonNode.class));
      }
      return object;
    }
    if (in.isExpectedStartArrayToken()) {
      ArrayNode array = nodes.arrayNode();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        array.add(context.readValue(in, JsonNode.class));
      }
      return array;
    }
    return switch (String.valueOf(type)) {
      case "Short" -> nodes.numberNode(in.getShortValue());
      case "Long" -> nodes.numberNode(in.getLongValue());
      case "Float" -> nodes.numberNode(Float.parseFloat(in.getText()));
      case "Double" -> nodes.numberNode(Double.parseDouble(in.getText()));
      case "BigInteger" -> nodes.numberNode(in.getBigIntegerValue());
      case "BigDecimal" -> nodes.numberNode(in.getDecimalValue());
      case "byte[]" -> nodes.binaryNode(in.getBinaryValue());
      default -> null;
    };
  }
}
