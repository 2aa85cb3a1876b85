package io.vertxraft.peer;

import io.vertx.core.Future;

/** Lets tests of other packages make a transport read its certificate files now. */
public final class CertificateChecks {
  private CertificateChecks() {}

  public static Future<Void> run(PeerTransport transport) {
    return transport.lookAtCertificates();
  }
}
