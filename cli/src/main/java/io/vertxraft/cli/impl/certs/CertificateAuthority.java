package io.vertxraft.cli.impl.certs;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.impl.files.FileModes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Issues keys and certificates with the JDK's {@code keytool}, using a temporary key store. */
final class CertificateAuthority implements AutoCloseable {
  static final int DAYS = 3_650;

  private static final String ALIAS = "ca";
  private static final String PASSWORD_VARIABLE = "RAFTCTL_STORE_PASSWORD";

  /** Certificates are backdated to tolerate clock skew. */
  private static final String BEGIN = "-1H";

  private final Path folder;
  private final Path store;
  private final String password = new BigInteger(160, new SecureRandom()).toString(36);
  private Identity own;

  /** A private key and its certificate. */
  record Identity(PrivateKey key, X509Certificate certificate) {}

  /** The role that a certificate states, as extended key usages and alternative names. */
  enum Role {
    MEMBER("serverAuth,clientAuth", "uri:urn:vertx-raft:member"),
    /** The second URI names no node, so members that do not know roles refuse it as a peer too. */
    CLIENT("clientAuth", "uri:urn:vertx-raft:client,uri:raft://client");

    private final String usages;
    private final String names;

    Role(String usages, String names) {
      this.usages = usages;
      this.names = names;
    }
  }

  private CertificateAuthority(Path folder) throws IOException {
    this.folder = Files.createTempDirectory(folder, ".making", FileModes.of(folder, "rwx------"));
    this.store = this.folder.resolve("store.p12");
  }

  /** Creates a new CA, with its temporary files in {@code folder}. */
  static CertificateAuthority create(Path folder) throws IOException {
    CertificateAuthority authority = new CertificateAuthority(folder);
    try {
      authority.own =
          authority.make(
              ALIAS,
              "vertx-raft authority",
              DAYS,
              List.of("-ext", "bc:c=ca:true,pathlen:0", "-ext", "ku:c=keyCertSign,cRLSign"));
      return authority;
    } catch (IOException | RuntimeException e) {
      authority.close();
      throw e;
    }
  }

  /** Opens an existing CA, with its temporary files in {@code folder}. */
  static CertificateAuthority open(Path folder, Identity own) throws IOException {
    CertificateAuthority authority = new CertificateAuthority(folder);
    try (OutputStream out = Files.newOutputStream(authority.store)) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(null, null);
      char[] secret = authority.password.toCharArray();
      keys.setKeyEntry(ALIAS, own.key(), secret, new X509Certificate[] {own.certificate()});
      keys.store(out, secret);
      authority.own = own;
      return authority;
    } catch (GeneralSecurityException e) {
      authority.close();
      throw new IOException("the CA key cannot be used: " + e.getMessage(), e);
    }
  }

  Identity own() {
    return own;
  }

  /**
   * Generates a key and a certificate signed by this CA.
   *
   * @param name the common name
   * @param role the certificate's permitted use
   * @param alternatives subject alternative names: {@code dns:...}, {@code ip:...} or {@code
   *     uri:...}
   */
  Identity issue(String name, Role role, int days, List<String> alternatives) throws IOException {
    List<String> more = new ArrayList<>(List.of("-signer", ALIAS, "-ext", "ku:c=digitalSignature"));
    List<String> names = new ArrayList<>(alternatives);
    names.add(role.names);
    more.addAll(List.of("-ext", "eku=" + role.usages, "-ext", "san=" + String.join(",", names)));
    return make("made-" + name, name, days, more);
  }

  private Identity make(String alias, String name, int days, List<String> more) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    // The process is too short to benefit from the optimizing compiler.
    command.addAll(List.of("-J-XX:+IgnoreUnrecognizedVMOptions", "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-genkeypair", "-alias", alias, "-dname", "CN=" + name));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-startdate", BEGIN, "-validity", Integer.toString(days)));
    command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString()));
    command.addAll(List.of("-storepass:env", PASSWORD_VARIABLE));
    command.addAll(more);
    run(command);
    try (InputStream in = Files.newInputStream(store)) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(in, password.toCharArray());
      return new Identity(
          (PrivateKey) keys.getKey(alias, password.toCharArray()),
          (X509Certificate) keys.getCertificate(alias));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the key store that keytool wrote: " + e.getMessage(), e);
    }
  }

  private void run(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Arguments would be visible in process listings.
    builder.environment().put(PASSWORD_VARIABLE, password);
    Process keytool;
    try {
      keytool = builder.start();
    } catch (IOException e) {
      throw new IOException(
          format(
              "cannot run '%s' to issue certificates: use a JDK or JRE that includes it",
              command.get(0)),
          e);
    }
    keytool.getOutputStream().close();
    String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (keytool.waitFor() != 0) {
        throw new IOException("keytool failed: " + PlainText.text(said.strip()));
      }
    } catch (InterruptedException e) {
      keytool.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for keytool", e);
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(store);
    Files.deleteIfExists(folder);
  }
}
