package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.Losses;
import io.vertxraft.app.impl.json.WriteLimits;
import io.vertxraft.impl.process.OutOfMemory;
import java.util.Locale;
import java.util.Objects;

/**
 * A class that a model knows.
 *
 * @param since the version that a write needs
 * @param reply null unless it is a call
 * @param handler that of a call, or of a task that has failed for good; otherwise null. That of a
 *     query gets no context
 * @param <S> the type of the state
 */
public record Registered<S>(
    Kind kind,
    String tag,
    Class<?> type,
    int since,
    Encoding encoding,
    Encoding reply,
    WriteHandler<S, Object, Object> handler) {

  /** What a class is used for; also the name of the method that registers it. */
  public enum Kind {
    WRITE,
    QUERY,
    EVENT,
    TASK;

    /** Returns whether callers send it, so that it has a handler and a reply. */
    public boolean isCall() {
      return this == WRITE || this == QUERY;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Registered<S> withSince(int version) {
    return new Registered<>(kind, tag, type, version, encoding, reply, handler);
  }

  Registered<S> withEncoding(Encoding other) {
    return new Registered<>(kind, tag, type, since, other, reply, handler);
  }

  /**
   * Encodes a value of this class.
   *
   * @throws CodecException naming the class and the property
   */
  public Buffer encode(Object value) {
    return encode(value, ModelCapability.FORMAT_VERSION);
  }

  Buffer encode(Object value, int formatVersion) {
    try {
      return Objects.requireNonNull(
          encoding.at(formatVersion).encode(value), "the codec returned null");
    } catch (Exception e) {
      throw failure("encoded", e);
    }
  }

  /**
   * Encodes a caller's write or query. Only a write has limits.
   *
   * @throws UnencodableCall naming the class and the property
   * @throws WriteLimits.TooLarge as soon as the JSON of a write exceeds {@code bytesMax}
   */
  Buffer encodeCall(Object value, int bytesMax) {
    Codec<Object> codec =
        kind == Kind.WRITE ? encoding.limited().apply(bytesMax) : encoding.codec();
    Buffer bytes;
    try {
      bytes = Objects.requireNonNull(codec.encode(value), "the codec returned null");
    } catch (WriteLimits.TooLarge e) {
      throw e;
    } catch (Exception e) {
      OutOfMemory.rethrowFrom(e);
      throw new UnencodableCall(problem("encoded", e), e);
    }
    return complete(value, bytes);
  }

  /**
   * Returns the encoding of a value. Only a class that hides a field is decoded for this check.
   *
   * @throws UnencodableCall if the value of such a field would be lost
   */
  Buffer complete(Object value, Buffer bytes) {
    Losses losses = encoding.losses();
    String lost = losses.isCertain() ? losses.in(value, () -> decode(bytes)) : null;
    if (lost != null) {
      throw new UnencodableCall(format("%s loses data in its JSON: %s", this, lost), null);
    }
    return bytes;
  }

  /**
   * Decodes a value of this class.
   *
   * @throws CodecException naming the class and the property
   */
  public Object decode(Buffer bytes) {
    return decode(bytes, ModelCapability.FORMAT_VERSION);
  }

  Object decode(Buffer bytes, int formatVersion) {
    try {
      return Objects.requireNonNull(encoding.at(formatVersion).decode(bytes), "it is null");
    } catch (Exception e) {
      throw failure("decoded", e);
    }
  }

  Registered<S> observed(Runnable listener) {
    WriteHandler<S, Object, Object> observed =
        (state, write, context) -> {
          listener.run();
          return handler.handle(state, write, context);
        };
    return new Registered<>(kind, tag, type, since, encoding, reply, observed);
  }

  private CodecException failure(String verb, Exception cause) {
    OutOfMemory.rethrowFrom(cause);
    return new CodecException(problem(verb, cause), false, cause);
  }

  private String problem(String verb, Exception cause) {
    return format("%s (%s) cannot be %s: %s", this, type.getName(), verb, JsonFormat.reason(cause));
  }

  @Override
  public String toString() {
    return format("%s '%s'", kind, tag);
  }
}
