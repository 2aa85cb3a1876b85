package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** What a codec writes it can read. */
class CodecTest {
  /** A codec of an application for the event bus. */
  private static final class Money implements MessageCodec<Long, Long> {
    @Override
    public void encodeToWire(Buffer buffer, Long cents) {
      buffer.appendLong(cents);
    }

    @Override
    public Long decodeFromWire(int position, Buffer buffer) {
      return buffer.getLong(position);
    }

    @Override
    public Long transform(Long cents) {
      return cents;
    }

    @Override
    public String name() {
      return "money";
    }

    @Override
    public byte systemCodecID() {
      return -1;
    }
  }

  private static <T> T roundTrip(Codec<T> codec, T value) throws Exception {
    return codec.decode(codec.encode(value));
  }

  @Test
  void textJsonBytesAndTheEventBusHaveCodecs() throws Exception {
    assertThat(roundTrip(Codec.string(), "süß")).isEqualTo("süß");
    assertThat(roundTrip(Codec.json(), new JsonObject().put("a", 1)).getInteger("a")).isEqualTo(1);
    assertThat(roundTrip(Codec.buffer(), Buffer.buffer("b"))).hasToString("b");
    assertThat(roundTrip(Codec.of(new Money()), 1_99L)).isEqualTo(1_99L);
  }

  @Test
  void twoFunctionsAreACodec() throws Exception {
    Codec<Member> members =
        Codec.of(member -> member.toJson().toBuffer(), bytes -> new Member(bytes.toJsonObject()));

    assertThat(roundTrip(members, new Member("n1", "host", 1)).getHost()).isEqualTo("host");
  }

  @Test
  void textWithAnUnpairedSurrogateIsNotEncoded() throws Exception {
    String emoji = "a\uD83D\uDE00";

    assertThat(roundTrip(Codec.string(), emoji)).isEqualTo(emoji);
    for (String cut : List.of(emoji.substring(0, 2), emoji.substring(2), "\uD83Da")) {
      assertThatThrownBy(() -> Codec.string().encode(cut))
          .hasMessageContaining("unpaired surrogate");
    }
  }

  @Test
  void aJsonObjectWhoseNumbersWouldChangeIsNotEncoded() throws Exception {
    for (Number lossy :
        List.of(Double.NaN, Float.POSITIVE_INFINITY, new BigDecimal("98765432109876.5432"))) {
      JsonObject object = JsonObject.of("amounts", JsonArray.of(1, lossy));
      assertThatThrownBy(() -> Codec.json().encode(object))
          .hasMessageStartingWith("$[*][1] is a number that a JsonObject cannot carry exactly");
    }

    JsonObject exact =
        JsonObject.of(
            "numbers",
            JsonArray.of(5L, Long.MAX_VALUE, 0.1f, (short) 1, new BigDecimal("19.90")),
            "others",
            JsonArray.of(Instant.EPOCH, new byte[] {1}, RaftRole.LEADER).addNull());
    assertThat(Codec.json().encode(exact)).isEqualTo(exact.toBuffer());
  }

  @Test
  void onlyTheCodecForClassesNeedsDatabindAndReportsIt() throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.contains("jackson-databind") && !entry.contains("jackson-annotations")) {
        classPath.add(Path.of(entry).toUri().toURL());
      }
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      ((Callable<?>)
              loader.loadClass(WithoutDatabind.class.getName()).getConstructor().newInstance())
          .call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Runs in a class loader that has no Jackson Databind. */
  public static final class WithoutDatabind implements Callable<Void> {
    @Override
    public Void call() throws Exception {
      assertThat(Codec.class.getMethods()).isNotEmpty();
      assertThat(JsonCodec.forCommands(Codec.json()).encode(JsonObject.of("a", 1)))
          .hasToString("{\"a\":1}");
      assertThatThrownBy(() -> Codec.json(Member.class))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Codec.json(Member)")
          .hasMessageContaining("jackson-databind");
      return null;
    }
  }
}
