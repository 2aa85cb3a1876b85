package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.tls.DenyEntries;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The certificates that are refused although a trusted authority has issued them. The file is
 * polled; until it has been read once, every certificate is refused. Confined to the context on
 * which it is started, except for {@link #denial} and {@link #trouble()}.
 */
public final class DenyList {
  private static final Logger LOGGER = Logs.of(DenyList.class);
  private static final long INTERVAL_MS = 2_000;
  private static final long NO_TIMER = -1;

  private final String path;
  private Context context;
  private Runnable changed;
  private long timer = NO_TIMER;
  private Future<Void> reading = Future.succeededFuture();
  private volatile DenyEntries entries;
  private volatile String trouble;

  /**
   * Creates a list that has not been read.
   *
   * @param path the file, or null for a list that denies nothing
   */
  public DenyList(String path) {
    this.path = path;
    this.entries = path == null ? DenyEntries.NONE : null;
  }

  /**
   * Reads the file, and starts to poll it.
   *
   * @param whenChanged closes the connections that are now denied
   * @return fails if the file has never been usable
   */
  public Future<Void> start(Context on, Runnable whenChanged) {
    context = on;
    changed = whenChanged;
    if (path != null && timer == NO_TIMER) {
      timer = on.owner().setPeriodic(INTERVAL_MS, id -> reloadUnlessBusy());
    }
    return reload()
        .compose(
            read ->
                entries == null
                    ? Future.failedFuture(new IllegalStateException(trouble))
                    : Future.succeededFuture());
  }

  /** Stops polling. */
  public void stop() {
    if (timer != NO_TIMER) {
      context.owner().cancelTimer(timer);
    }
  }

  private void reloadUnlessBusy() {
    if (reading.isComplete()) {
      reload();
    }
  }

  /** Reads the file now. Never fails. */
  public Future<Void> reload() {
    if (path != null) {
      reading =
          EventLoops.blocking(context, () -> DenyEntries.parse(DenyEntries.text(Path.of(path))))
              .andThen(read -> accept(read.result(), read.cause()))
              .otherwiseEmpty()
              .mapEmpty();
    }
    return reading;
  }

  private void accept(DenyEntries read, Throwable failure) {
    if (failure != null) {
      String why =
          failure instanceof NoSuchFileException
              ? "it does not exist: create it, even if it is empty"
              : Reasons.of(failure);
      String effect = entries == null ? "" : ", so the previous one stays in use";
      String text = format("the deny list %s cannot be used%s: %s", path, effect, why);
      if (!text.equals(trouble)) {
        LOGGER.log(Level.WARNING, text);
      }
      trouble = text;
      return;
    }
    trouble = null;
    boolean isUpdate = entries != null && !entries.equals(read);
    entries = read;
    if (isUpdate) {
      LOGGER.log(Level.INFO, "reloaded the deny list {0}", path);
      changed.run();
    }
  }

  /** Returns why the file is unusable, or null. */
  public String trouble() {
    return trouble;
  }

  /**
   * Checks the certificates that were presented on a connection.
   *
   * @return why they are denied; null if they are not, or if there are none
   */
  public String denial(CertificateSource connection) {
    DenyEntries denied = entries;
    List<Certificate> chain = path == null ? List.of() : PeerCertificate.chain(connection);
    if (chain.isEmpty() || !(chain.get(0) instanceof X509Certificate leaf)) {
      return null;
    }
    if (denied == null) {
      return format("the deny list %s has not been read yet", path);
    }
    PeerCertificate.Names names = PeerCertificate.names(leaf);
    boolean isDenied =
        denied.keys().contains(DenyEntries.keyOf(leaf))
            || names.plain().stream().anyMatch(denied.names()::contains)
            || names.nodes().stream()
                .anyMatch(uri -> denied.names().contains(uri.substring(uri.lastIndexOf('/') + 1)));
    return isDenied
        ? format(
            "the certificate of %s is on the deny list: issue one with a new key and an"
                + " allowed name, or remove the entry",
            names)
        : null;
  }
}
