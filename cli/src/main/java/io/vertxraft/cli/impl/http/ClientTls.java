package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.certs.PemFile;
import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.options.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The trusted certificates and the client certificate for HTTPS. */
public final class ClientTls {
  private static final char[] NO_PASSWORD = {};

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
            certificate == null ? null : identity(certificate, key),
            trusted == null ? null : trust(trusted),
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

  private static TrustManager[] trust(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (X509Certificate certificate : certificates("--cacert", file)) {
      store.setCertificateEntry("trusted-" + store.size(), certificate);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  private static KeyManager[] identity(Path certificate, Path key)
      throws IOException, GeneralSecurityException {
    X509Certificate[] chain = certificates("--cert", certificate);
    KeyStore store = emptyStore();
    try {
      store.setKeyEntry("client", PemFile.key(key, chain[0]), NO_PASSWORD, chain);
    } catch (IOException e) {
      throw unreadable("--key", key, e);
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    return keys.getKeyManagers();
  }

  /** The store exists only in memory. PKCS #12 would run a slow key derivation. */
  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  /** Reads DER, or PEM text, which may have a byte-order mark or be UTF-16. */
  private static X509Certificate[] certificates(String flag, Path file) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      String text = TextFile.read(file);
      boolean isPem = text.contains("-----BEGIN CERTIFICATE-----");
      X509Certificate[] certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(
                      isPem ? text.getBytes(StandardCharsets.US_ASCII) : bytes))
              .toArray(new X509Certificate[0]);
      if (certificates.length == 0) {
        throw new IllegalArgumentException(
            format("%s '%s' contains no PEM certificate", flag, file));
      }
      return certificates;
    } catch (IOException e) {
      throw unreadable(flag, file, e);
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          format("%s '%s' is not a PEM certificate: %s", flag, file, e.getMessage()), e);
    }
  }

  private static IllegalArgumentException unreadable(String flag, Path file, IOException cause) {
    return new IllegalArgumentException(
        format("%s '%s' cannot be read: %s", flag, file, FailureText.of(cause)), cause);
  }
}
