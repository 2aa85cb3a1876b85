package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.impl.tls.TlsManagers;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The trusted certificates and the client certificate for HTTPS. */
public final class ClientTls {
  private final SSLContext context;

  /**
   * Reads the files. Each may be null, for the JDK's default.
   *
   * @throws IllegalArgumentException if a file is unreadable or invalid
   */
  public ClientTls(Path trusted, Path certificate, Path key) {
    try {
      if (trusted == null && certificate == null) {
        context = SSLContext.getDefault();
      } else {
        context = SSLContext.getInstance("TLS");
        context.init(
            certificate == null
                ? null
                : TlsManagers.keys(read("--cert", certificate), read("--key", key))
                    .getKeyManagers(),
            trusted == null
                ? null
                : TlsManagers.trust(read("--cacert", trusted)).getTrustManagers(),
            null);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("TLS cannot be set up: " + e.getMessage(), e);
    }
  }

  public SSLContext context() {
    return context;
  }

  /** Starts TLS on a connection, and verifies that the server's certificate names the host. */
  Socket handshake(Socket connected, String host, int port) throws IOException {
    SSLSocket secure =
        (SSLSocket) context.getSocketFactory().createSocket(connected, host, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  private static List<Pem> read(String flag, Path file) {
    try {
      return List.of(Pem.read(file));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          format("%s '%s' cannot be read: %s", flag, file, FailureText.of(e)), e);
    }
  }
}
