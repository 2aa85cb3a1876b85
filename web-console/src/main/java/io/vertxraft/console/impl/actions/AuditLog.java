package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.impl.text.Secrets;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Records actions: the newest in memory, more in a file if there is one, and all of them in the
 * process log. A node has one log, of which the console of each group sees {@linkplain #ofGroup its
 * part}. Confined to the console's context, unless stated otherwise.
 */
public final class AuditLog {
  public static final int ENTRIES_MAX = 200;

  /** The action under which backups are recorded. */
  public static final String BACKUP = "backup";

  private static final int TEXT_CHARS_MAX = 500;
  private static final Logger LOG = Logs.of("io.vertxraft.console.RaftConsole.audit");

  private final Deque<JsonObject> entries = new ArrayDeque<>();
  private final Context context;
  private final Path path;
  private final AuditFile file;

  /** The log of the node and the group that is shown of it; both null for that log itself. */
  private final AuditLog whole;

  private final String shownGroup;
  private final Future<Void> loaded;
  private List<String> unwritten = new ArrayList<>();
  private Future<Void> written;
  private volatile String warning;
  private long newest;

  /**
   * Creates a log, which starts loading its file. May be called on any thread.
   *
   * @param path null to keep entries only in memory
   */
  public AuditLog(Context context, Path path) {
    this(context, path, null, null);
  }

  private AuditLog(Context context, Path path, AuditLog whole, String shownGroup) {
    this.context = context;
    this.path = path;
    this.whole = whole;
    this.shownGroup = shownGroup;
    this.file = path == null ? null : new AuditFile(path);
    this.loaded =
        file == null
            ? Future.succeededFuture()
            : context
                .executeBlocking(() -> newestOf(file.read()), false)
                .andThen(read -> restore(read.succeeded() ? read.result() : List.of()))
                .transform(read -> noted("read", read.cause()));
    this.written = loaded;
  }

  /**
   * Returns the view of one group. It begins with the entries that earlier releases have written to
   * a file of that group, and numbers the later ones after them. Call it once this log is loaded.
   */
  public AuditLog ofGroup(String groupId) {
    Path earlier = path == null ? null : path.resolveSibling(groupId + "-" + path.getFileName());
    return new AuditLog(context, earlier, this, groupId);
  }

  /** Returns the context to which this log is confined. Thread-safe. */
  public Context context() {
    return context;
  }

  static List<JsonObject> newestOf(List<JsonObject> stored) {
    Deque<JsonObject> kept = new ArrayDeque<>();
    stored.forEach(entry -> keep(kept, entry));
    return List.copyOf(kept);
  }

  /** Adds an entry. Completed backups displace other entries only up to half of the capacity. */
  private static void keep(Deque<JsonObject> kept, JsonObject entry) {
    kept.addLast(entry);
    if (kept.size() > ENTRIES_MAX) {
      List<JsonObject> routine = kept.stream().filter(AuditFile::isRoutine).toList();
      JsonObject dropped = routine.size() > ENTRIES_MAX / 2 ? routine.get(0) : kept.getFirst();
      kept.removeFirstOccurrence(dropped);
    }
  }

  private void restore(List<JsonObject> stored) {
    entries.addAll(stored);
    newest = stored.stream().mapToLong(entry -> entry.getLong("sequence")).max().orElse(0);
  }

  /**
   * Runs a task on the context once the file is loaded, so that new entries continue its sequence
   * numbers. Thread-safe.
   */
  public void whenLoaded(Handler<Void> task) {
    if (loaded.isComplete()) {
      context.runOnContext(task);
    } else {
      loaded.onComplete(done -> context.runOnContext(task));
    }
  }

  private void persist(JsonObject entry) {
    if (unwritten.size() == ENTRIES_MAX) {
      noted("written", new IOException("too many writes are pending"));
      return;
    }
    unwritten.add(entry.encode());
    if (unwritten.size() == 1) {
      written = written.compose(previous -> write());
    }
  }

  private Future<Void> write() {
    List<String> lines = unwritten;
    unwritten = new ArrayList<>();
    return context
        .executeBlocking(
            () -> {
              file.append(lines);
              return null;
            },
            false)
        .transform(done -> noted("written", done.cause()));
  }

  private Future<Void> noted(String verb, Throwable failure) {
    String text = failure == null ? null : file.describe(verb, failure);
    if (text != null && !text.equals(warning)) {
      LOG.log(Level.WARNING, "{0}", text);
    }
    warning = text;
    return Future.succeededFuture();
  }

  /** Returns why the file is incomplete, or null. Thread-safe. */
  public String warning() {
    return warning == null && whole != null ? whole.warning() : warning;
  }

  /** Completes when the entries so far have been written. */
  public Future<Void> close() {
    return whole == null ? written : whole.close();
  }

  /**
   * An audit record.
   *
   * @param who the caller
   * @param action the action's name
   * @param parameters its parameters
   * @param effect its predicted effect
   * @param outcome DONE, REFUSED, ABORTED, FAILED or DENIED
   * @param text its result or error
   * @param durationMs its duration
   */
  public record Entry(
      String who,
      String action,
      JsonObject parameters,
      String effect,
      String outcome,
      String text,
      long durationMs) {}

  /** Records an entry and returns its sequence number. The group is null for a whole node. */
  public long add(String groupId, String nodeId, Entry entry) {
    if (whole != null) {
      return newest + whole.add(shownGroup, nodeId, entry);
    }
    newest++;
    JsonObject json =
        new JsonObject()
            .put("sequence", newest)
            .put("timeMs", System.currentTimeMillis())
            .put("groupId", groupId)
            .put("who", cut(entry.who()))
            .put("action", entry.action())
            .put("parameters", cutParameters(entry.parameters()))
            .put("effect", cut(entry.effect()))
            .put("outcome", entry.outcome())
            .put("text", cut(entry.text()))
            .put("durationMs", entry.durationMs());
    keep(entries, json);
    if (file != null) {
      persist(json);
    }
    LOG.log(
        Level.INFO,
        () ->
            format(
                "%snode '%s': %s by '%s' %s %s: %s",
                groupId == null ? "" : "group '" + Words.plain(groupId) + "' on ",
                nodeId,
                entry.action(),
                json.getString("who"),
                json.getJsonObject("parameters").encode(),
                entry.outcome(),
                json.getString("text")));
    return newest;
  }

  /** Truncates and redacts caller-supplied values. */
  private static JsonObject cutParameters(JsonObject parameters) {
    JsonObject copy = new JsonObject();
    parameters.forEach(
        entry ->
            copy.put(
                entry.getKey(),
                entry.getValue() instanceof String text ? cut(text) : entry.getValue()));
    return Secrets.redacted(copy);
  }

  private static String cut(String text) {
    String plain = Words.plain(text);
    return plain.length() > TEXT_CHARS_MAX ? plain.substring(0, TEXT_CHARS_MAX) + "…" : plain;
  }

  /** Returns the newest sequence number, or 0 if there is no entry. */
  public long newest() {
    return whole == null ? newest : newest + whole.newest;
  }

  /** Returns the entries after {@code sequence}, oldest first. */
  public JsonArray since(long sequence) {
    JsonArray found = new JsonArray();
    entries.stream().filter(e -> e.getLong("sequence") > sequence).forEach(found::add);
    for (JsonObject entry : whole == null ? List.<JsonObject>of() : whole.entries) {
      long number = newest + entry.getLong("sequence");
      if (number > sequence && shownGroup.equals(entry.getValue("groupId"))) {
        found.add(entry.copy().put("sequence", number));
      }
    }
    return found;
  }
}
