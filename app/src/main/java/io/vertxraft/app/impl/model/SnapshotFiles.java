package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.format.HeadFormat;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.impl.state.Thrown;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;

/** The snapshot format. All methods block for a time that is proportional to the state. */
final class SnapshotFiles {
  static final String HEAD_FILE = "raft-app.json";

  /** Absent from the snapshots of format version 0 that earlier releases have written. */
  static final String MODEL_FILE = "raft-app-model.json";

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
      List<EventLog.Entry> events) {
    /** Captures a replica. Only the retained events of one with rows are copied. */
    static Head of(Replica<?> replica) {
      boolean hasRows = replica.model().hasRows();
      int rowsFormat =
          replica.model().isTransactional() ? HeadFormat.TRANSACTIONAL : HeadFormat.EXTENDED;
      return new Head(
          hasRows ? rowsFormat : HeadFormat.FIRST,
          replica.model().version(),
          replica.revisions().revision(),
          hasRows ? List.of() : List.copyOf(replica.timers().all()),
          replica.events().lost(),
          List.copyOf(replica.events().retained()));
    }

    void writeTo(OutputStream out) throws IOException {
      MAPPER.writeValue(out, this);
    }

    Chunks toFile() throws IOException {
      Chunks file = new Chunks();
      writeTo(file);
      return file;
    }
  }

  /**
   * The content of {@link #MODEL_FILE}.
   *
   * @param groupVersion the group's application version, which determines the conversions that a
   *     row state has been through; 0 for any other state, which has been through none
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Details(
      int formatVersion,
      long lastCall,
      long lastTimer,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int groupVersion) {
    static final Details NONE = new Details(0, 0, 0, 0);

    static Details of(Replica<?> replica, int groupVersion) {
      Revisions revisions = replica.revisions();
      return new Details(
          revisions.formatVersion(),
          revisions.lastCall(),
          revisions.lastTimer(),
          replica.model().hasRows() ? replica.model().nearestOwn(groupVersion) : 0);
    }

    Chunks toFile() throws IOException {
      Chunks file = new Chunks();
      MAPPER.writeValue(file, this);
      return file;
    }

    static Details read(Chunks file) throws IOException {
      return MAPPER.readValue(file.drain(), Details.class);
    }
  }

  private SnapshotFiles() {}

  static byte[] toRow(Timer timer) {
    try {
      return MAPPER.writeValueAsBytes(timer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Timer timerOf(byte[] row) {
    try {
      return MAPPER.readValue(row, Timer.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Head readHead(Chunks file) throws IOException {
    try (JsonParser start = MAPPER.createParser(file.copy().drain())) {
      start.nextToken();
      int found = "format".equals(start.nextFieldName()) ? start.nextIntValue(0) : 0;
      if (found < HeadFormat.FIRST || found > HeadFormat.TRANSACTIONAL) {
        // Unlike other failures of a model with its own snapshots, this one reaches the status.
        throw new Thrown.Redacted(
            format(
                "%s has format %d, but this release reads only formats up to %d: upgrade vertx-raft on"
                    + " this member",
                HEAD_FILE, found, HeadFormat.TRANSACTIONAL),
            null);
      }
    }
    return MAPPER.readValue(file.drain(), Head.class);
  }

  static <S> Replica<S> restore(
      Replica.State<S> state, Head head, Details details, Collection<Timer> timers) {
    Revisions revisions =
        new Revisions(
            details.formatVersion(), head.revision(), details.lastCall(), details.lastTimer());
    Replica<S> replica = new Replica<>(state, revisions, timers, head.lostEvent());
    head.events().forEach(replica.events()::add);
    return replica;
  }

  /**
   * Fails now, while a rollback is possible, if a timer would stop every member later. A
   * transactional model only postpones it.
   */
  static void requireTimers(Model<?> model, Collection<Timer> timers) throws IOException {
    for (Timer timer : model.isTransactional() ? List.<Timer>of() : timers) {
      try {
        model.tagged(Kind.WRITE, timer.tag()).decode(Buffer.buffer(timer.payload()));
      } catch (RuntimeException e) {
        throw new IOException(
            format(
                "the write '%s' is held by %d pending timers, but %s; keep it in the model until they have fired or are cancelled",
                timer.tag(),
                timers.stream().filter(each -> each.tag().equals(timer.tag())).count(),
                e.getMessage()),
            e);
      }
    }
  }

  static IOException misfit(Model<?> model, int writtenBy, String problem, Throwable cause) {
    String remedy;
    if (model.isTransactional()) {
      return new IOException("the state does not fit this release, because " + problem, cause);
    } else if (writtenBy > model.version()) {
      remedy = format("this version would lose that data, so run version %d again", writtenBy);
    } else {
      remedy = "restore the classes, or raise the model's version and convert the state with after";
    }
    return new IOException(
        format(
            "the state that version %d has saved does not fit the classes of version %d: %s; %s",
            writtenBy, model.version(), problem, remedy),
        cause);
  }
}
