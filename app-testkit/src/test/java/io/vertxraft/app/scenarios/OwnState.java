package io.vertxraft.app.scenarios;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.VertxModule;
import io.vertxraft.app.RaftModel;
import io.vertxraft.impl.json.JsonMapping;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Creates models from {@link RaftModel#of} whose state is a small tree of plain objects. */
public final class OwnState {
  private static final ObjectMapper MAPPER =
      JsonMapping.of(
              new ObjectMapper()
                  .registerModules(
                      new VertxModule(),
                      new SimpleModule().addAbstractTypeMapping(Map.class, TreeMap.class))
                  .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
                  .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                  .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                  .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS),
              Object.class)
          .extendedMapper();

  private OwnState() {}

  /** Returns a model that saves and hashes the fields of its state. Every map loads sorted. */
  public static <S> RaftModel<S> model(Class<S> type, Supplier<S> initial) {
    return RaftModel.of(initial)
        .snapshots(
            (state, writer) -> writer.write(Buffer.buffer(text(state))),
            reader -> reader.read().map(bytes -> read(bytes, type)))
        .checksum(state -> text(state).hashCode());
  }

  /** Returns a model without state, for tests of calls. */
  public static RaftModel<String> none() {
    return model(String.class, () -> "");
  }

  private static String text(Object state) {
    try {
      return MAPPER.writeValueAsString(state);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <S> S read(Buffer bytes, Class<S> type) {
    try {
      return MAPPER.readValue(bytes.toString(), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
