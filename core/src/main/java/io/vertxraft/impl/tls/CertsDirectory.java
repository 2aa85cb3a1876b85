package io.vertxraft.impl.tls;

import java.io.File;

/**
 * Names the files that {@code raftctl certs} writes, and that the option {@code certs} selects.
 *
 * @param path the directory
 */
public record CertsDirectory(String path) {
  /** The holder of the CA's files. */
  public static final String AUTHORITY = "ca";

  /** The holder whose files a client uses. */
  public static final String CLIENT = "client";

  /** Returns the path of the certificate of a member, a client or the CA. */
  public String certificate(String holder) {
    return new File(path, holder + ".crt").getPath();
  }

  /** Returns the path of the private key of a member, a client or the CA. */
  public String key(String holder) {
    return new File(path, holder + ".key").getPath();
  }
}
