package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.vertxraft.app.impl.json.Checksum;
import io.vertxraft.app.impl.json.Chunks;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.StateJson;
import io.vertxraft.app.impl.model.Timers.Timer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;

/** The snapshot format. All methods block for a time that is proportional to the state. */
final class SnapshotFiles {
  static final String HEAD_FILE = "raft-app.json";
  static final String STATE_FILE = "raft-app-state.json";

  private static final int FORMAT = 1;

  private static final ObjectMapper MAPPER =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .build());

  /**
   * The content of {@link #HEAD_FILE}. The format comes first in every version.
   *
   * @param version the version of the model that wrote the snapshot
   */
  record Head(
      int format,
      int version,
      long revision,
      Collection<Timer> timers,
      EventLog.Lost lostEvent,
      List<EventLog.Entry> events) {}

  private SnapshotFiles() {}

  static void writeHead(Replica<?> replica, OutputStream out) throws IOException {
    MAPPER.writeValue(
        out,
        new Head(
            FORMAT,
            replica.model().version(),
            replica.revision(),
            replica.timers().all(),
            replica.events().lost(),
            replica.events().retained()));
  }

  static Head readHead(Chunks file) throws IOException {
    try (JsonParser start = MAPPER.createParser(file.copy().drain())) {
      start.nextToken();
      int found = "format".equals(start.nextFieldName()) ? start.nextIntValue(0) : 0;
      if (found != FORMAT) {
        throw new IOException(
            format(
                "%s has format %d, but this release reads only format %d: upgrade vertx-raft on"
                    + " this member",
                HEAD_FILE, found, FORMAT));
      }
    }
    return MAPPER.readValue(file.drain(), Head.class);
  }

  static <S> Replica<S> restore(Model<S> model, Head head, S state) {
    Replica<S> replica = new Replica<>(model, state, head.revision(), head.lostEvent());
    head.timers().forEach(replica.timers()::add);
    head.events().forEach(replica.events()::add);
    return replica;
  }

  static <S> S readState(Model<S> model, int writtenBy, Chunks file) throws IOException {
    StateJson<S> json = model.stateJson();
    if (json == null) {
      throw new IOException(
          "the snapshot holds a JSON state, but the model has no JSON form: create it with"
              + " RaftModel.json until all snapshots are replaced");
    }
    InputStream in = file.drain();
    try {
      if (writtenBy < model.version() && model.migration() != null) {
        return json.readConverted(in, state -> model.migration().migrate(writtenBy, state));
      }
      return writtenBy > model.version() ? json.readNewer(in) : json.read(in);
    } catch (JsonMappingException e) {
      throw new IOException(
          format(
              "the state that version %d has saved does not fit the classes of version %d: %s;"
                  + " raise the model's version and convert the state with migrate",
              writtenBy, model.version(), describe(e)),
          e);
    }
  }

  /**
   * Loads a state's file and compares the result, because the log is compacted once it is saved.
   *
   * @throws IOException if a member could not load the file, or would get another state
   */
  static <S> void verify(StateJson<S> json, Chunks file) throws IOException {
    Checksum saved = new Checksum();
    file.copy().drain().transferTo(saved);
    Checksum loaded = new Checksum();
    try {
      json.write(json.read(file.copy().drain()), loaded);
    } catch (JsonMappingException e) {
      throw new IOException(
          format(
              "the state cannot be read back from its JSON: %s; if it holds a subclass of a declared"
                  + " class, declare a sealed interface instead",
              describe(e)),
          e);
    }
    if (saved.value() != loaded.value()) {
      throw new IOException(
          "the state changes when it is read back from its JSON: check its constructors, map keys"
              + " and custom serializers");
    }
  }

  /** Checks the initial state, to report a state that cannot be saved when the model is built. */
  static <S> void requireLoadable(StateJson<S> json, S state) {
    try {
      Chunks file = new Chunks();
      json.write(state, file);
      verify(json, file);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          format(
              "the state %s cannot be saved as JSON: %s",
              state.getClass().getName(), JsonFormat.reason(e)),
          e);
    }
  }

  private static String describe(JsonMappingException e) {
    return e instanceof UnrecognizedPropertyException unknown
        ? format(
            "%s has no property '%s'",
            unknown.getReferringClass().getName(), unknown.getPropertyName())
        : format("%s at %s", e.getOriginalMessage(), e.getPathReference());
  }
}
