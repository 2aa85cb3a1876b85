package io.vertxraft.peer.impl;

import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.PfxOptions;
import io.vertxraft.impl.tls.DenyEntries;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;

/** Keys and certificates for tests; {@code make.sh} beside them says whose they are. */
public final class Certificates {
  public static final String PASSWORD = "changeit";

  private static final Path DIRECTORY =
      Path.of("src", "test", "resources", "certificates").toAbsolutePath();

  private Certificates() {}

  /** A key with its certificate. */
  public static PfxOptions key(String name) {
    return key(file(name));
  }

  /** The same in a file of the test's own. */
  static PfxOptions key(Path file) {
    return new PfxOptions().setPath(file.toString()).setPassword(PASSWORD);
  }

  /** Where a key is. */
  static Path file(String name) {
    return DIRECTORY.resolve(name + ".p12");
  }

  /** Trust in the owners of these certificates. */
  public static PemTrustOptions trust(String... names) {
    PemTrustOptions trust = new PemTrustOptions();
    for (String name : names) {
      trust.addCertPath(DIRECTORY.resolve(name + ".pem").toString());
    }
    return trust;
  }

  /** Returns the hash by which a deny list names the key. */
  public static String keyHash(String name) throws Exception {
    try (InputStream in = Files.newInputStream(DIRECTORY.resolve(name + ".pem"))) {
      return DenyEntries.keyOf(CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
  }
}
