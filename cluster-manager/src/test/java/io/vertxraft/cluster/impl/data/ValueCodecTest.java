package io.vertxraft.cluster.impl.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.impl.codec.Bytes;
import java.io.ObjectInputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ValueCodecTest {
  private static final AtomicInteger READS = new AtomicInteger();

  private final ValueCodec codec = new ValueCodec(List.of("java.util.*", Box.class.getName()));

  private record Box(Object content) implements Serializable {}

  private static final class Forbidden implements Serializable {
    private void readObject(ObjectInputStream in) {
      READS.incrementAndGet();
    }
  }

  /** The encoding is stored in the group, and must stay readable. */
  @Test
  void theEncodingIsStable() {
    Map<Object, String> golden = new LinkedHashMap<>();
    golden.put("té", "2274c3a9");
    golden.put("\ud800", "75d800");
    golden.put(true, "5a01");
    golden.put((byte) -1, "42ff");
    golden.put((short) 2, "530002");
    golden.put('c', "430063");
    golden.put(3, "4900000003");
    golden.put(3L, "4a0000000000000003");
    golden.put(1f, "463f800000");
    golden.put(1d, "443ff0000000000000");
    golden.put(Buffer.buffer("x"), "6278");
    golden.put(new JsonObject(), "6f7b7d");
    golden.put(new JsonArray(), "615b5d");

    golden.forEach(
        (object, hex) -> {
          Bytes bytes = codec.encode(object);
          assertThat(java.util.HexFormat.of().formatHex(bytes.toBuffer().getBytes()))
              .isEqualTo(hex);
          assertThat(codec.decode(bytes)).isEqualTo(object);
        });
  }

  @Test
  void allowedClassesMayContainEachOtherAndSimpleTypes() {
    Box box =
        new Box(
            new HashMap<>(
                Map.of("prices", new ArrayList<>(List.of(1, 2L, new BigDecimal("2.50"))))));

    assertThat(codec.decode(codec.encode(box))).isEqualTo(box);
  }

  @Test
  void aClassThatIsNotAllowedRunsNoCodeEvenInsideAnAllowedOne() {
    for (Object object :
        List.of(
            new Forbidden(),
            new Box(new Forbidden()),
            new Box(new Forbidden[] {new Forbidden()}))) {
      assertThatThrownBy(() -> codec.decode(codec.encode(object)))
          .hasMessage(
              "class "
                  + Forbidden.class.getName()
                  + " may not be read: add it to serializableClasses");
    }
    assertThat(READS).hasValue(0);
  }

  @Test
  void deepNestingIsRefused() {
    Box nested = Stream.iterate(new Box(null), Box::new).skip(150).findFirst().orElseThrow();

    assertThatThrownBy(() -> codec.decode(codec.encode(nested)))
        .hasMessageContaining("exceeds 100 levels");
  }

  @Test
  void foreignBytesAndUnserializableObjectsAreReported() {
    Buffer otherClass = Buffer.buffer("c").appendUnsignedShort(16).appendString("java.lang.Object");
    for (Bytes bytes :
        List.of(Bytes.EMPTY, Bytes.of("?"), Bytes.of("I"), Bytes.of("Lx"), Bytes.of(otherClass))) {
      assertThatThrownBy(() -> codec.decode(bytes))
          .hasMessageStartingWith("cannot decode a key or value: ");
    }
    assertThatThrownBy(() -> codec.encode(new Box(new Object())))
        .hasMessageContaining("NotSerializableException");
  }

  @Test
  void failuresQuoteNoKeyOrValue() {
    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> codec.decode(Bytes.of("o{\"a\":SECRET}")),
            () -> codec.decode(Bytes.of("a[SECRET]")))) {
      StringWriter trace = new StringWriter();
      catchThrowable(call).printStackTrace(new PrintWriter(trace));
      assertThat(trace.toString())
          .contains("CoordinationException: cannot")
          .doesNotContain("SECRET");
    }
  }

  @Test
  void valueTypesOfTheJdkNeedNoListing() {
    ValueCodec strict = new ValueCodec(List.of());
    for (Object value :
        List.of(
            new UUID(1, 2),
            Date.from(Instant.EPOCH),
            Instant.EPOCH.atZone(ZoneId.of("Europe/Berlin")),
            Locale.GERMANY,
            Currency.getInstance("EUR"),
            URI.create("urn:tea"))) {
      assertThat(strict.decode(strict.encodeReadable(value))).isEqualTo(value);
    }
  }
}
