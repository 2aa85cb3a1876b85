package io.vertxraft.app.impl.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertx.core.json.JsonArray;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RowFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the reader and the writer of rows with Jackson and the JDK. */
class JsonReaderTest {
  private static final JsonFactory JACKSON = new JsonFactory();

  private static final List<String> SEEDS =
      List.of(
          "{\"a\":[1,-0.5e+3,true,false,null],\"b\":{},\"c\":[[],{\"d\":20E1}]}",
          "[\"a plain text of several words\",\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\",0]",
          " {\"größe\" :\t\"山田 😀 and more text\" ,\r\n\"n\": -10}");

  private static final byte[] SYNTAX = "{}[]\",:\\ \n\u000001-+.eEutnx/".getBytes(UTF_8);

  record Pair(int a, String größe, long z) {}

  @Test
  void acceptsAndReadsMutatedJsonExactlyAsStrictParsersDo() {
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] json = SEEDS.get(i % SEEDS.size()).getBytes(UTF_8);
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        json = mutated(json, random);
      }
      List<String> tokens = tokens(json);
      assertThat(tokens).as(new String(json, UTF_8)).isEqualTo(jacksonsTokens(json));
      accepted += tokens.isEmpty() ? 0 : 1;
    }
    assertThat(accepted).isBetween(8_000, 16_000);
  }

  /** Inserts, replaces or removes one byte. */
  private static byte[] mutated(byte[] json, Random random) {
    int at = random.nextInt(json.length);
    int removed = random.nextInt(2);
    ByteBuffer next = ByteBuffer.allocate(json.length + 1).put(json, 0, at);
    if (removed == 0 || random.nextBoolean()) {
      next.put(
          random.nextInt(4) > 0 ? SYNTAX[random.nextInt(SYNTAX.length)] : (byte) random.nextInt());
    }
    next.put(json, at + removed, json.length - at - removed).flip();
    byte[] bytes = new byte[next.limit()];
    next.get(bytes);
    return bytes;
  }

  /** Returns no tokens unless the bytes are exactly one value. */
  private static List<String> tokens(byte[] json) {
    List<String> tokens = new ArrayList<>();
    JsonReader in = new JsonReader(json);
    try {
      int depth = 0;
      do {
        JsonToken token = in.nextToken();
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        tokens.add(token + (token.asString() == null ? in.text() : ""));
      } while (depth > 0);
      return in.nextToken() == null ? tokens : List.of();
    } catch (IOException invalid) {
      return List.of();
    }
  }

  private static List<String> jacksonsTokens(byte[] json) {
    List<String> tokens = new ArrayList<>();
    try (JsonParser in =
        JACKSON.createParser(UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString())) {
      do {
        JsonToken token = in.nextToken();
        tokens.add(token + (token.asString() == null ? in.getText() : ""));
      } while (!in.getParsingContext().inRoot());
      return in.nextToken() == null ? tokens : List.of();
    } catch (IOException invalid) {
      return List.of();
    }
  }

  @Test
  void rejectsOverlongAndImpossibleSequencesOfUtf8() {
    for (String hex :
        List.of("80", "c1bf", "e09fbf", "eda080", "edbfbf", "f08fbfbf", "f4908080", "f8908080")) {
      assertThat(tokens(HexFormat.of().parseHex("22" + hex + "22"))).as(hex).isEmpty();
    }
  }

  @Test
  void rejectsHalfOfASurrogatePairOnlyInAName() {
    assertThat(tokens("{\"\\ud83d\\ude00\":\"\\ud800\"}".getBytes(UTF_8))).hasSize(4);
    assertThat(tokens("{\"\\ud800\":1}".getBytes(UTF_8))).isEmpty();
  }

  @Test
  void rejectsEveryPrefixOfAValue() {
    for (String seed : SEEDS) {
      for (int length = 2; length < seed.length(); length++) {
        assertThat(tokens(seed.substring(0, length).getBytes(UTF_8))).isEmpty();
      }
    }
  }

  @Test
  void limitsTheDepth() {
    assertThat(tokens(("[".repeat(1000) + "]".repeat(1000)).getBytes(UTF_8))).hasSize(2000);
    assertThat(tokens(("[".repeat(1001) + "]".repeat(1001)).getBytes(UTF_8))).isEmpty();
  }

  @Test
  void writesAndReadsEveryCodePoint() {
    StringBuilder text = new StringBuilder();
    StringBuilder json = new StringBuilder("\"");
    for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
      text.appendCodePoint(point).append(' ');
      if (point < ' ' || Character.getType(point) == Character.SURROGATE) {
        json.append("\\u").append(HexFormat.of().toHexDigits((char) point));
      } else {
        json.append(point == '"' || point == '\\' ? "\\" : "").appendCodePoint(point);
      }
      json.append(' ');
    }
    byte[] written = JsonText.unlimited().quote(text.toString()).toBytes();
    assertThat(ByteBuffer.wrap(written).mismatch(UTF_8.encode(json + "\""))).isEqualTo(-1);
    assertThat(text.toString().equals(typeOf(String.class).decode(written))).isTrue();
  }

  @Test
  void limitsARowToExactlyItsBytes() {
    for (String unit : List.of("ab", "é", "\"")) {
      String longest = unit.repeat(RowFiles.VALUE_BYTES_MAX / 2 - 1);
      assertThat(typeOf(String.class).encode(longest).length).isEqualTo(RowFiles.VALUE_BYTES_MAX);
      assertThatThrownBy(() -> typeOf(String.class).encode(longest + "a"))
          .isInstanceOf(InvalidData.class);
    }
  }

  @Test
  void readsComponentsInAnyOrderAndSpelling() {
    for (String json :
        List.of(
            "{'a':1,'größe':'x','z':2}",
            "{'z':2,'größe':'x','a':1}",
            "{'a' :1 , 'gr\\u00f6ße':'x','z':2}")) {
      assertThat(pair(json)).isEqualTo(new Pair(1, "x", 2));
    }
  }

  @Test
  void checksTheSyntaxAroundAnExpectedName() {
    for (String json :
        List.of("{,'a':1}", "{'a':1 'z':2}", "{'a'1}", "{'a':1,}", "{'a':01}", "{'a':1,'z")) {
      assertThatThrownBy(() -> pair(json)).as(json).hasMessage("it is not valid JSON");
    }
  }

  @Test
  void readsTheSmallestClassOfAWholeNumberInATree() {
    List<Object> numbers =
        List.of(
            Integer.MIN_VALUE,
            Integer.MAX_VALUE,
            Integer.MIN_VALUE - 1L,
            Integer.MAX_VALUE + 1L,
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            BigInteger.ONE.shiftLeft(63));
    JsonArray read = (JsonArray) typeOf(JsonArray.class).decode(numbers.toString().getBytes(UTF_8));
    assertThat(read.stream().toList()).isEqualTo(numbers);
  }

  @Test
  void locatesAnOperatorsMistake() {
    assertThatThrownBy(() -> Json.parse("it", "{\r\n\"ä\":1,\n\"ö\":x}"))
        .hasMessageContaining("line 3, column 5");
    assertThatThrownBy(() -> Json.parse("it", "{\"a\":1,\"a\":2}"))
        .hasMessageContaining("line 1, column 11");
    assertThatThrownBy(() -> Json.parse("it", "\"" + (char) 0xd800 + "\""))
        .hasMessageContaining("not valid JSON");
  }

  private static Object pair(String singleQuoted) {
    return typeOf(Pair.class).decode(singleQuoted.replace('\'', '"').getBytes(UTF_8));
  }

  private static ValueType typeOf(Class<?> type) {
    return new ValueTypes(Map.of()).of(TypeFactory.defaultInstance().constructType(type), "value");
  }
}
