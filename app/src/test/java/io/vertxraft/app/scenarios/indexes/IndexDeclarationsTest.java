package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The declarations that fail when the model is built. */
class IndexDeclarationsTest {
  record Key(long a, long b) {}

  record Place(String city) {}

  record Row(UUID id, List<String> tags, Place place, Map<String, String> labels) {}

  record Ask() implements Query<Long> {}

  record NoMap(
      StateMap<Key, Row> rows,
      StateValue<Row> last,
      @Index(of = "last", by = "id") StateIndex<Key, Row> index) {}

  record NoAnnotation(StateMap<Key, Row> rows, StateIndex<Key, Row> index) {}

  record NoIndex(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "id") StateMap<Key, Row> index) {}

  record OtherKey(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "id") StateIndex<UUID, Row> index) {}

  record Misspelled(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "tag") StateIndex<Key, Row> index) {}

  record Nested(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "place.town") StateIndex<Key, Row> index) {}

  record KeyPart(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "key.c") StateIndex<Key, Row> index) {}

  record Scalars(
      StateMap<Long, String> rows,
      @Index(of = "rows", by = "email") StateIndex<Long, String> index) {}

  record NoKeyType(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "labels") StateIndex<Key, Row> index) {}

  record Empty(
      StateMap<Key, Row> rows,
      @Index(
              of = "rows",
              by = {})
          StateIndex<Key, Row> index) {}

  record Product(
      StateMap<Key, Row> rows,
      @Index(
              of = "rows",
              by = {"tags", "tags"})
          StateIndex<Key, Row> index) {}

  record NoText(
      StateMap<Key, Row> rows,
      @Index(of = "rows", by = "id", ignoreCase = true) StateIndex<Key, Row> index) {}

  record Valid(
      StateMap<Key, Row> rows, @Index(of = "rows", by = "id") StateIndex<Key, Row> index) {}

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments(NoMap.class, "is of 'last', which is no StateMap of NoMap: use one of rows"),
        arguments(NoAnnotation.class, "annotate it with @Index"),
        arguments(NoIndex.class, "declare it as StateIndex<"),
        arguments(OtherKey.class, "$Key, io.vertxraft"),
        arguments(Misspelled.class, "use one of id, labels, place, tags, key, key.a, key.b"),
        arguments(Nested.class, "'place.town' of the index index does not exist: use one of city"),
        arguments(KeyPart.class, "use one of key.a, key.b"),
        arguments(Scalars.class, "use one of value, key"),
        arguments(NoKeyType.class, "which cannot be a key"),
        arguments(Empty.class, "has no component"),
        arguments(Product.class, "has several components of collections"),
        arguments(NoText.class, "remove ignoreCase"));
  }

  private static void requireRefusal(RaftModel<?> model, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> model.query("ask", Ask.class, (state, query) -> 1L))
        .withMessageContaining("the index index")
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aWrongNameOrTypeIsRefused(Class<?> state, String message) {
    requireRefusal(RaftModel.transactional(state), message);
  }

  @Test
  void aManagedModelHasNoIndexes() {
    requireRefusal(RaftModel.managed(Valid.class), "needs a transactional model");
  }

  @Test
  void theBytesOfACodecCannotBeIndexed() {
    Codec<UUID> codec =
        Codec.of(id -> Buffer.buffer(id.toString()), bytes -> UUID.fromString(bytes.toString()));

    requireRefusal(RaftModel.transactional(Valid.class).codec(UUID.class, codec), "by a codec");
  }
}
