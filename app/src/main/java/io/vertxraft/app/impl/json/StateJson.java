package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.CanonicalSerializer.LostOrder;
import io.vertxraft.logging.Logs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Streams a state to and from canonical JSON: equal states have equal bytes. Thread-safe.
 *
 * @param <S> the type of the state
 */
public final class StateJson<S> {
  private static final Logger LOG = Logs.of(StateJson.class);

  /** The keys of a large map would flood Jackson's table of property names. */
  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(JsonFormat.UNLIMITED)
          .build();

  private final ObjectMapper mapper;
  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  StateJson(ObjectMapper mapper, Class<S> type) {
    this.mapper = mapper;
    this.writer = mapper.writerFor(type).withAttribute(LostOrder.class, (LostOrder) this::warn);
    this.reader = mapper.readerFor(type);
  }

  private void warn(String property, Class<?> actual) {
    if (warned.add(property)) {
      LOG.log(
          Logger.Level.WARNING,
          "{0} holds a {1}, whose order a snapshot does not preserve; if a handler depends on the"
              + " order, the members diverge: declare it as {1}",
          property,
          actual.getSimpleName());
    }
  }

  /** Writes a state and closes the stream. */
  public void write(S state, OutputStream out) throws IOException {
    writer.writeValue(out, state);
  }

  /** Reads a state, and rejects properties that the class lacks. */
  public S read(InputStream in) throws IOException {
    return read(reader, in);
  }

  /** Reads a state that a newer class has written, without the properties that it has added. */
  public S readNewer(InputStream in) throws IOException {
    return read(reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), in);
  }

  /** Reads a state after converting its JSON. */
  public S readConverted(InputStream in, UnaryOperator<JsonObject> conversion) throws IOException {
    Map<String, Object> tree =
        read(
            mapper
                .readerFor(LinkedHashMap.class)
                .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS),
            in);
    Chunks converted = new Chunks();
    JsonObject json = conversion.apply(new JsonObject(tree));
    if (json == null) {
      throw new IOException("the migration returned null instead of the state");
    }
    mapper.writeValue(converted, json);
    return read(converted.drain());
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // the reader has the type
  private static <T> T read(ObjectReader reader, InputStream in) throws IOException {
    try (JsonParser parser = PARSERS.createParser(in)) {
      parser.setCodec(reader);
      return reader.readValue(parser);
    }
  }
}
