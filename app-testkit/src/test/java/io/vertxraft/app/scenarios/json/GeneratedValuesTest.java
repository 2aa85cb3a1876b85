package io.vertxraft.app.scenarios.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.model.Checksum;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The JSON of random types and values is that of release 0.0.9, on every JDK. CI also runs this
 * test on JDK 25, with an older Jackson. Other numbers need a new format version.
 */
@Tag("integration")
class GeneratedValuesTest {
  private static final JsonFormat JSON = JsonFormat.standard();
  private static final List<Object> VALUES = new ArrayList<>();

  @BeforeAll
  static void generate(@TempDir Path directory) throws Exception {
    List<Class<?>> types = RandomTypes.compile(RandomTypes.PINNED + 20, directory, 1);
    for (int seed = 0; seed < 2 * RandomTypes.PINNED; seed++) {
      VALUES.add(new RandomTypes(seed).value(types.get(seed % RandomTypes.PINNED)));
    }
    for (Class<?> later : types.subList(RandomTypes.PINNED, types.size())) {
      VALUES.add(new RandomTypes(VALUES.size()).value(later));
    }
  }

  @Test
  void repliesKeepTheirBytes() throws Exception {
    Checksum replies = new Checksum();
    for (Object value : VALUES.subList(0, 2 * RandomTypes.PINNED)) {
      replies.write(
          JSON.outputCodec(JSON.typeOf(value.getClass()), "a reply").encode(value).getBytes());
    }

    assertThat(replies.value()).isEqualTo(-5403483229745707080L);
  }

  @Test
  void writesKeepTheirBytesAndTheirOrders() throws Exception {
    Checksum writes = new Checksum();
    int refused = 0;
    for (Object value : VALUES) {
      JavaType type = JSON.typeOf(value.getClass());
      Codec<Object> codec = JSON.inputCodec(type, "a write");
      writes.write(JSON.describe(type).types().toString().getBytes(UTF_8));
      try {
        Buffer sent = codec.encode(value);
        writes.write(withoutSetMarks(sent));
        writes.write(withoutSetMarks(codec.encode(codec.decode(sent))));
      } catch (JsonMappingException | IllegalArgumentException cannotArrive) {
        refused++;
      }
    }

    assertThat(List.of((long) refused, writes.value())).containsExactly(29L, 4090799787817414437L);
  }

  /** That white space means nothing to a member that has the sender's classes. */
  private static byte[] withoutSetMarks(Buffer json) {
    return json.toString(ISO_8859_1).replace("\r", "").getBytes(ISO_8859_1);
  }
}
