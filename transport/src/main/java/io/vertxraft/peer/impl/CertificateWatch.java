package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls the key and certificate files. New ones are used for future connections once the key
 * matches the certificate, and expiry is reported weeks in advance. Confined to its context, except
 * for {@link #trouble()}.
 */
public final class CertificateWatch {
  private static final Logger LOGGER = Logs.of(CertificateWatch.class);
  private static final long INTERVAL_MS = 10_000;
  private static final long NO_TIMER = -1;

  private final Vertx vertx;
  private final Context context;
  private final KeysInUse keys;
  private final List<String> files;
  private final Supplier<Future<?>> renew;
  private final Consumer<String> warning;

  private volatile Runnable check = () -> {};
  private String inUse;

  /**
   * The fingerprint of content that was unusable at the last poll, perhaps because it was half
   * written.
   */
  private String unfit;

  private String told;
  private long timer = NO_TIMER;
  private boolean stopped;
  private volatile CertificateDates dates = CertificateDates.UNKNOWN;
  private volatile String unusable;

  /**
   * The content of the files.
   *
   * @param print its fingerprint
   * @param managers its keys; null if it is already in use, or unusable
   * @param dates its validity; null in the same cases
   * @param problem why it is unusable, or null
   */
  private record Found(
      String print, KeysInUse.Managers managers, CertificateDates dates, String problem) {}

  /**
   * Creates a watch, which does nothing until it is started.
   *
   * @param context the context on which it runs
   * @param key null for plain text
   * @param trust null for plain text
   * @param renew makes future connections use the current files
   * @param warning receives the text of {@link #trouble()} when it changes
   */
  public CertificateWatch(
      Vertx vertx,
      Context context,
      KeyCertOptions key,
      TrustOptions trust,
      Supplier<Future<?>> renew,
      Consumer<String> warning) {
    this.vertx = vertx;
    this.context = context;
    this.keys = KeysInUse.of(key, trust);
    this.files = TlsFiles.files(keys.key(), keys.trust());
    this.renew = renew;
    this.warning = warning;
  }

  /**
   * Starts watching.
   *
   * @return completes when the current files have been read, whether or not they are usable
   */
  public Future<Void> start() {
    if (!keys.isKnown()) {
      return Future.succeededFuture();
    }
    if (!files.isEmpty() && timer == NO_TIMER && !stopped) {
      timer = vertx.setPeriodic(INTERVAL_MS, id -> look());
    }
    return look();
  }

  /** Sets a check that runs on a worker thread, and throws to keep changed files out of use. */
  public void checkReloads(Runnable newCheck) {
    check = newCheck;
  }

  /** Stops watching. */
  public void stop() {
    stopped = true;
    vertx.cancelTimer(timer);
  }

  /** Polls the files now. */
  public Future<Void> look() {
    String known = inUse;
    return EventLoops.blocking(context, () -> read(known))
        .compose(this::take)
        .onSuccess(taken -> warnIfChanged())
        .recover(
            e -> {
              LOGGER.log(Level.WARNING, "could not check the keys and certificates for changes", e);
              return Future.succeededFuture();
            });
  }

  private void warnIfChanged() {
    String trouble = trouble();
    if (trouble != null && !trouble.equals(told)) {
      warning.accept(trouble);
    }
    told = trouble;
  }

  /** Runs on a worker thread. */
  private Found read(String known) {
    String print = "";
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String file : files) {
        digest.update(vertx.fileSystem().readFileBlocking(file).getBytes());
      }
      print = HexFormat.of().formatHex(digest.digest());
      if (print.equals(known)) {
        return new Found(print, null, null, null);
      }
      KeysInUse.Managers managers = keys.read(vertx);
      if (known != null) {
        check.run();
      }
      return new Found(print, managers, CertificateDates.of(managers), null);
    } catch (Exception e) {
      return new Found(print, null, null, Reasons.of(e));
    }
  }

  private Future<Void> take(Found found) {
    if (stopped || found.print().equals(inUse)) {
      unfit = null;
      unusable = null;
      return Future.succeededFuture();
    }
    if (found.problem() != null) {
      if (inUse != null && found.print().equals(unfit) && unusable == null) {
        // The member's alarm reports this too.
        unusable =
            format(
                "the keys and certificates in %s cannot be used, so the previous ones stay in"
                    + " use: %s",
                String.join(", ", files), found.problem());
      }
      unfit = found.print();
      keys.refuse(found.problem());
      return Future.succeededFuture();
    }
    keys.use(found.managers());
    boolean isFirst = inUse == null;
    if (isFirst && unfit != null) {
      // A client that was set up with the unusable files keeps failing. Nothing waits for this,
      // because a port that they have kept from starting may be waiting for this poll.
      Future.succeededFuture().compose(first -> renew.get());
    }
    Future<?> renewed = isFirst ? Future.succeededFuture() : renew.get();
    return renewed
        .onSuccess(
            done -> {
              inUse = found.print();
              dates = found.dates();
              unfit = null;
              unusable = null;
              if (!isFirst) {
                LOGGER.log(
                    Level.INFO,
                    "reloaded the keys and certificates in {0}",
                    String.join(", ", files));
              }
            })
        .mapEmpty();
  }

  /**
   * Describes a certificate that expires soon or is unusable, with the remedy. Thread-safe.
   *
   * @return null if no problem is known
   */
  public String trouble() {
    String problem = unusable;
    return problem == null ? dates.trouble(Instant.now(), keys.key(), keys.trust()) : problem;
  }

  /**
   * Describes why peers with the same files would refuse this member's certificate. Thread-safe.
   *
   * @return null if they would accept it
   */
  public String trustTrouble(DenyList denyList) {
    CertificateDates current = dates;
    if (!current.isTrusted()) {
      return format(
          "the certificate%s is not issued by an authority%s, so new connections to members with"
              + " the same trusted authorities fail: add its authority on all members and clients,"
              + " or restore the previous certificate",
          CertificateDates.in(TlsFiles.certificates(keys.key())),
          CertificateDates.in(TlsFiles.files(null, keys.trust())));
    }
    return denyList.denial(current::ownChain);
  }
}
