package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.KeyStoreOptionsBase;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.peer.PeerTransportOptions;
import java.net.SocketException;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;

/** Names the files of keys and certificates, which the errors of TLS libraries leave out. */
public final class TlsFiles {
  private TlsFiles() {}

  /**
   * Returns a hint to append to a listen error; empty if the port is the cause, or a file is named.
   */
  public static String suspected(Throwable failure, PeerTransportOptions<?> options) {
    KeysInUse keys = KeysInUse.of(options.getKeyCertOptions(), options.getTrustOptions());
    List<String> files = files(keys.key(), keys.trust());
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      boolean isPort =
          cause instanceof SocketException
              || String.valueOf(cause.getMessage()).startsWith("bind(");
      if (isPort || files.stream().anyMatch(Reasons.of(cause)::contains)) {
        return "";
      }
    }
    String look = files.isEmpty() ? "" : format(" (check %s)", String.join(", ", files));
    boolean lacksEc =
        options.getKeyCertOptions() != null && Security.getProviders("KeyFactory.EC") == null;
    return lacksEc ? look + "; EC keys need the JDK module jdk.crypto.ec" : look;
  }

  /**
   * Fails at the start, and not in the first handshake, if this runtime cannot read certificates.
   */
  public static Future<Void> checkRuntime(PeerTransportOptions<?> options) {
    return options.getKeyCertOptions() == null
            || ModuleLayer.boot().findModule("java.naming").isPresent()
        ? Future.succeededFuture()
        : Future.failedFuture(
            new IllegalStateException(
                "add the JDK module java.naming to this Java runtime: TLS needs it"));
  }

  /** Returns the files that contain a member's certificate. */
  static List<String> certificates(KeyCertOptions key) {
    return key instanceof PemKeyCertOptions pem ? pem.getCertPaths() : files(key, null);
  }

  /** Returns the files that the options name. Either argument may be null. */
  static List<String> files(KeyCertOptions key, TrustOptions trust) {
    List<String> files = new ArrayList<>();
    if (key instanceof PemKeyCertOptions pem) {
      files.addAll(pem.getKeyPaths());
      files.addAll(pem.getCertPaths());
    }
    if (key instanceof KeyStoreOptionsBase store && store.getPath() != null) {
      files.add(store.getPath());
    }
    if (trust instanceof PemTrustOptions pem) {
      files.addAll(pem.getCertPaths());
    }
    if (trust instanceof KeyStoreOptionsBase store && store.getPath() != null) {
      files.add(store.getPath());
    }
    return files;
  }
}
