package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Polls files with secrets and loads them when they change. A change counts once two polls have
 * read the same content, so a file that is being written is not loaded. If a file cannot be read,
 * the previous content stays in use. Thread-safe.
 */
public final class WatchedFiles {
  /** What holds while unusable content has changed nothing. */
  public static final String KEPT = "the previous ones stay in use";

  private static final Logger LOG = Logs.of(WatchedFiles.class);
  private static final int FILE_BYTES_MAX = 1024 * 1024;

  /** Takes new content into use. */
  @FunctionalInterface
  public interface Loader {
    /**
     * Loads the files on a worker thread.
     *
     * @param contents the content of each file
     * @throws Exception if it is unusable; the message is logged, and must not reveal a secret
     */
    void load(List<Buffer> contents) throws Exception;
  }

  private final Context context;
  private final String what;
  private final String ifRefused;
  private final List<Path> files;
  private final Loader loader;
  private final Promise<Void> closed = Promise.promise();
  private volatile String warning;

  // Confined to the context.
  private Future<Void> reading = Future.succeededFuture();
  private long timer = -1;
  private boolean closing;

  // Confined to the read in flight.
  private String inUse;
  private String lastSeen;

  /**
   * Creates a watch, which does nothing until it is started.
   *
   * @param what the content, for messages, such as "the credentials"
   * @param ifRefused what holds while the loader refuses the content, for messages
   */
  public WatchedFiles(Vertx vertx, String what, String ifRefused, List<Path> files, Loader loader) {
    this.context = Contexts.longLived(vertx);
    this.what = what;
    this.ifRefused = ifRefused;
    this.files = List.copyOf(files);
    this.loader = loader;
  }

  /** Loads the files and then polls them. Fails if they are unusable now. */
  public Future<Void> start(long intervalMs) {
    CloseHook.addToCallingVerticle(this::close, closed.future());
    return reload()
        .onSuccess(loaded -> context.runOnContext(v -> poll(intervalMs)))
        .onFailure(cause -> close());
  }

  private void poll(long intervalMs) {
    if (!closing) {
      timer = context.owner().setPeriodic(intervalMs, id -> pollUnlessReading());
    }
  }

  private void pollUnlessReading() {
    if (reading.isComplete()) {
      enqueue(false);
    }
  }

  /** Loads the files now if they have changed. Fails if they are unusable. */
  public Future<Void> reload() {
    Promise<Void> done = Promise.promise();
    context.runOnContext(v -> enqueue(true).onComplete(done));
    return CallerFutures.bind(done.future());
  }

  private Future<Void> enqueue(boolean atOnce) {
    if (closing) {
      return Future.failedFuture(format("%s are no longer watched", what));
    }
    reading = reading.transform(previous -> context.executeBlocking(() -> read(atOnce), false));
    return reading;
  }

  private Void read(boolean atOnce) throws Exception {
    List<Buffer> contents = new ArrayList<>();
    String seen;
    IOException unreadable = null;
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Path file : files) {
        byte[] content = read(file);
        digest.update(content);
        contents.add(Buffer.buffer(content));
      }
      seen = HexFormat.of().formatHex(digest.digest());
    } catch (IOException e) {
      unreadable = e;
      seen = e.toString();
    }
    boolean isSettled = atOnce || seen.equals(lastSeen);
    lastSeen = seen;
    if (isSettled && unreadable != null) {
      throw unusable(unreadable, KEPT);
    }
    if (isSettled) {
      load(seen, contents);
    }
    return null;
  }

  private static byte[] read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(FILE_BYTES_MAX + 1);
      if (content.length > FILE_BYTES_MAX) {
        throw new IOException(format("'%s' has more than %d bytes", file, FILE_BYTES_MAX));
      }
      return content;
    } catch (NoSuchFileException e) {
      throw new IOException(format("there is no file '%s'", file), e);
    } catch (AccessDeniedException e) {
      throw new IOException(format("this user may not read '%s'", file), e);
    }
  }

  private void load(String fingerprint, List<Buffer> contents) {
    boolean isNew = !fingerprint.equals(inUse) || warning != null;
    try {
      if (isNew) {
        loader.load(contents);
      }
    } catch (Exception e) {
      throw unusable(e, ifRefused);
    }
    if (inUse != null && isNew) {
      LOG.log(Level.INFO, "reloaded {0} in {1}", what, names());
    }
    inUse = fingerprint;
    warning = null;
  }

  private IllegalArgumentException unusable(Exception cause, String meanwhile) {
    String problem = format("%s in %s cannot be used: %s", what, names(), cause.getMessage());
    String text = format("%s; %s until this is corrected", problem, meanwhile);
    if (inUse != null && !text.equals(warning)) {
      warning = text;
      LOG.log(Level.WARNING, "{0}", text);
    }
    return new IllegalArgumentException(problem);
  }

  private String names() {
    return files.stream().map(file -> "'" + file + "'").collect(Collectors.joining(", "));
  }

  /** Returns why the current files are not in use, or null. */
  public String warning() {
    return warning;
  }

  /** Stops polling; completes when no read is in flight. Idempotent. */
  public Future<Void> close() {
    if (!closed.future().isComplete()) {
      context.runOnContext(
          v -> {
            closing = true;
            context.owner().cancelTimer(timer);
            reading.onComplete(read -> closed.tryComplete());
          });
    }
    return CallerFutures.bind(closed.future());
  }
}
