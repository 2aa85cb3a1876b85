package io.vertxraft.peer.impl;

import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Provides the certificates of the peer of a connection. */
@FunctionalInterface
public interface CertificateSource {
  /** Returns the certificate chain that the peer has presented, starting with its own. */
  List<Certificate> peerCertificates() throws SSLPeerUnverifiedException;
}
