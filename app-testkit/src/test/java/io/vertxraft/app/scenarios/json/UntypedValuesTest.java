package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers.StringKeySerializer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.scenarios.json.ProgramsTest.Program;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values without a declared type, in places that Jackson's own serializers write. */
class UntypedValuesTest {
  @ParameterizedTest
  @ValueSource(
      classes = {AnnotatedMap.class, OwnSerializer.class, TreeAsKey.class, ObjectsInNodes.class})
  void restartsChangeNoReply(Class<? extends Program> type) {
    ProgramsTest.run(type);
  }

  @Test
  void aMutableObjectOfTheStateInANodeIsRefused() {
    assertThatThrownBy(() -> ProgramsTest.run(SharedWithNode.class))
        .hasMessageContaining("would make two of it in a load");
  }

  static class AnnotatedMap implements Program {
    @JsonSerialize(keyUsing = StringKeySerializer.class)
    @JsonDeserialize(as = TreeMap.class)
    Map<String, Object> values = new TreeMap<>();

    @Override
    public Object step(int i) {
      values.put("long" + i, (long) i);
      values.put("int" + i, i);
      values.put("float" + i, 0.5f);
      values.put("list" + i, new ArrayList<>(List.of((long) i, i, (short) i)));
      return values.values().stream().map(value -> value.getClass().getSimpleName()).toList();
    }
  }

  static class OwnSerializer implements Program {
    static class Entries extends JsonSerializer<Map<String, Object>> {
      @Override
      public void serialize(Map<String, Object> map, JsonGenerator out, SerializerProvider provider)
          throws IOException {
        out.writeStartObject();
        for (Map.Entry<String, Object> entry : map.entrySet()) {
          provider.defaultSerializeField(entry.getKey(), entry.getValue(), out);
        }
        out.writeEndObject();
      }
    }

    @JsonSerialize(using = Entries.class)
    @JsonDeserialize(as = TreeMap.class)
    Map<String, Object> values = new TreeMap<>();

    @Override
    public Object step(int i) {
      values.put("long" + i, (long) i);
      return values.get("long0").equals(0L);
    }
  }

  static class TreeAsKey implements Program {
    final Map<JsonObject, Integer> counts = new LinkedHashMap<>();

    @Override
    public Object step(int i) {
      counts.merge(
          new JsonObject().put("id", -1L).put("n", -1).put("ids", new JsonArray().add(i % 2L)),
          1,
          Integer::sum);
      return counts;
    }
  }

  static class ObjectsInNodes implements Program {
    record Point(long x, double y, List<String> tags) {}

    final ObjectNode node = JsonNodeFactory.instance.objectNode();

    @Override
    public Object step(int i) {
      node.putPOJO("point" + i, new Point(i, 1e10, List.of("a")));
      node.putPOJO("number" + i, (long) i);
      return node.size() + " " + node.get("point0").isMissingNode();
    }
  }

  static class SharedWithNode implements Program {
    final List<Integer> steps = new ArrayList<>();
    final ObjectNode node = JsonNodeFactory.instance.objectNode();

    @Override
    public Object step(int i) {
      node.putPOJO("steps", steps);
      return steps.add(i);
    }
  }
}
