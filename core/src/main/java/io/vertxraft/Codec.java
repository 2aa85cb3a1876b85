package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonTrees;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Serializes and deserializes commands and replies.
 *
 * <p>Encoded commands are stored in the log and replayed after a restart, possibly by a later
 * version of the application. A codec must therefore decode the output of earlier versions, and all
 * members and callers must use the same codec. Instances are used concurrently: both methods must
 * be thread-safe, and their results must depend only on their argument.
 *
 * <p>Protobuf, or any other pair of conversion methods, takes one line:
 *
 * <pre>{@code
 * Codec<Order> orders = Codec.of(o -> Buffer.buffer(o.toByteArray()), b -> Order.parseFrom(b.getBytes()));
 * Codec<User> users = Codec.of(u -> u.toJson().toBuffer(), b -> new User(b.toJsonObject())); // @DataObject
 * }</pre>
 *
 * @param <T> the value type
 */
public interface Codec<T> {
  /**
   * Encodes a value.
   *
   * @throws Exception if the value cannot be encoded
   */
  Buffer encode(T value) throws Exception;

  /**
   * Decodes a value from the whole buffer.
   *
   * @throws Exception if the bytes are malformed
   */
  T decode(Buffer bytes) throws Exception;

  /** An encoding or decoding function. */
  @FunctionalInterface
  interface Step<A, B> {
    /** Converts the value, or throws any exception if it cannot be converted. */
    B apply(A value) throws Exception;
  }

  /** Creates a codec from an encoder and a decoder. */
  static <T> Codec<T> of(Step<? super T, Buffer> encoder, Step<Buffer, ? extends T> decoder) {
    Objects.requireNonNull(encoder, "encoder");
    Objects.requireNonNull(decoder, "decoder");
    return new Codec<>() {
      @Override
      public Buffer encode(T value) throws Exception {
        return encoder.apply(value);
      }

      @Override
      public T decode(Buffer bytes) throws Exception {
        return decoder.apply(bytes);
      }
    };
  }

  /** Adapts an event bus codec whose send and receive types are the same. */
  static <T> Codec<T> of(MessageCodec<T, T> messageCodec) {
    Objects.requireNonNull(messageCodec, "messageCodec");
    return of(
        value -> {
          Buffer bytes = Buffer.buffer();
          messageCodec.encodeToWire(bytes, value);
          return bytes;
        },
        bytes -> messageCodec.decodeFromWire(0, bytes));
  }

  /** Returns a codec that passes buffers through unchanged. */
  static Codec<Buffer> buffer() {
    return of(value -> value, bytes -> bytes);
  }

  /**
   * Returns a codec for text in UTF-8. Encoding fails for text with an unpaired surrogate, which
   * UTF-8 cannot represent.
   */
  static Codec<String> string() {
    return of(Codec::utf8, bytes -> bytes.toString(StandardCharsets.UTF_8));
  }

  private static Buffer utf8(String text) {
    int index = 0;
    while (index < text.length()) {
      int codePoint = text.codePointAt(index);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        throw new IllegalArgumentException(
            format(
                "the text has an unpaired surrogate at index %d, which UTF-8 cannot represent: cut"
                    + " strings only between code points",
                index));
      }
      index += Character.charCount(codePoint);
    }
    return Buffer.buffer(text);
  }

  /**
   * Returns a codec for JSON objects. Encoding fails for a number that would not arrive as the same
   * number: NaN, an infinity, or a decimal with more digits than a {@code double} has.
   */
  static Codec<JsonObject> json() {
    return of(JsonTrees::encode, JsonTrees::decode);
  }

  /**
   * Returns a codec that maps values to JSON with the Jackson mapper of Vert.x, including the
   * application's changes to {@code DatabindCodec.mapper()}. {@link JacksonCodecs} takes generic
   * types and other mappers.
   *
   * <p>It supports records and beans, scalars, enums, collections, arrays, exact decimals, the
   * {@code java.time} types and sealed interfaces, without annotations or modules. A reply may be
   * null; a command or query may not. Unknown properties are rejected.
   *
   * <p>Encoding decodes its own output, and fails if the result differs from the value: for
   * example, for a {@code Long} in a field of type {@code Object}, or a field that Jackson does not
   * see. Sets and maps without a defined order are sorted, so that equal replies have equal bytes
   * on every member.
   *
   * <p>If the application has replaced the JSON codec of Vert.x, this uses {@link
   * JsonObject#mapFrom} and {@link JsonObject#mapTo} instead: for objects only, and unchecked.
   *
   * @throws IllegalStateException if Jackson Databind is not on the class path
   */
  static <T> Codec<T> json(Class<T> type) {
    return JsonCodec.ofClass(Objects.requireNonNull(type, "type"));
  }
}
