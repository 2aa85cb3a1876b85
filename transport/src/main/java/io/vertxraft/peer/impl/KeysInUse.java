package io.vertxraft.peer.impl;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.KeyStoreOptionsBase;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.impl.tls.CertsDirectory;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.impl.tls.TlsManagers;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Replaces the configured key and trust options within a transport or a channel. Its servers and
 * clients thus share the last content that has passed the checks, instead of each reading files
 * that may be half replaced. Thread-safe.
 */
public final class KeysInUse implements KeyCertOptions, TrustOptions {
  private final TrustOptions trust;

  /** Supplies the key once its holder is known; null if the options name the key. */
  private final CertsDirectory directory;

  private volatile KeyCertOptions key;
  private volatile Managers inUse;
  private volatile String refusal;

  /** The content of the files at one time. */
  public record Managers(KeyManagerFactory keys, TrustManagerFactory trust) {}

  private KeysInUse(KeyCertOptions key, TrustOptions trust, CertsDirectory directory) {
    this.directory = directory;
    this.key = key;
    this.trust = trust;
  }

  /** Returns {@code key} if it is a replacement, else a new one for the options. */
  public static KeysInUse of(KeyCertOptions key, TrustOptions trust) {
    return key instanceof KeysInUse keys ? keys : new KeysInUse(key, trust, null);
  }

  /**
   * Passes a replacement to both setters, unless the options are those of plain text.
   *
   * @param certs the directory that supplies a key or trust that is null; see {@link #select}
   */
  public static void replace(
      String certs,
      KeyCertOptions key,
      TrustOptions trust,
      Consumer<KeyCertOptions> setKey,
      Consumer<TrustOptions> setTrust) {
    if (key == null && certs == null) {
      return;
    }
    CertsDirectory directory = new CertsDirectory(certs);
    TrustOptions trusted = trust(certs, trust);
    KeysInUse keys = key == null ? new KeysInUse(null, trusted, directory) : of(key, trusted);
    setKey.accept(keys);
    setTrust.accept(keys);
  }

  /** Returns the trust options if they are set, and else those of the directory. */
  public static TrustOptions trust(String certs, TrustOptions trust) {
    return trust == null
        ? new PemTrustOptions()
            .addCertPath(new CertsDirectory(certs).certificate(CertsDirectory.AUTHORITY))
        : trust;
  }

  /**
   * Selects a holder's files, if the key comes from a directory. A transport learns its node id
   * only when the first group joins, and must call this before it uses the key.
   */
  public static void select(KeyCertOptions replaced, String holder) {
    if (replaced instanceof KeysInUse keys && keys.directory != null) {
      keys.key =
          new PemKeyCertOptions()
              .setCertPath(keys.directory.certificate(holder))
              .setKeyPath(keys.directory.key(holder));
    }
  }

  /** Returns the configured key options. */
  public KeyCertOptions key() {
    return key;
  }

  /** Returns the configured trust options. */
  public TrustOptions trust() {
    return trust;
  }

  /** Returns false for custom implementations, which may load their keys from anywhere. */
  public boolean isKnown() {
    return (key instanceof PemKeyCertOptions || key instanceof KeyStoreOptionsBase)
        && (trust instanceof PemTrustOptions || trust instanceof KeyStoreOptionsBase);
  }

  /** Reads the files without taking them into use. Blocks. */
  public Managers read(Vertx vertx) throws Exception {
    return new Managers(readKeys(vertx), readTrust(vertx));
  }

  /** Gives this content to the servers and clients that are set up from now on. */
  public void use(Managers managers) {
    inUse = managers;
  }

  /** Keeps servers and clients from being set up until there is content to {@link #use}. */
  public void refuse(String problem) {
    refusal = problem;
  }

  // Subclasses and other options load themselves, as copies, because Vert.x caches per object.

  private KeyManagerFactory readKeys(Vertx vertx) throws Exception {
    return key instanceof PemKeyCertOptions pem && pem.getClass() == PemKeyCertOptions.class
        ? TlsManagers.keys(
            pems(vertx, pem.getCertPaths(), pem.getCertValues(), "certValue of keyCertOptions"),
            pems(vertx, pem.getKeyPaths(), pem.getKeyValues(), "keyValue of keyCertOptions"))
        : key.copy().getKeyManagerFactory(vertx);
  }

  private TrustManagerFactory readTrust(Vertx vertx) throws Exception {
    return trust instanceof PemTrustOptions pem && pem.getClass() == PemTrustOptions.class
        ? TlsManagers.trust(
            pems(vertx, pem.getCertPaths(), pem.getCertValues(), "certValue of trustOptions"))
        : trust.copy().getTrustManagerFactory(vertx);
  }

  /** Reads through Vert.x, which also finds files on the class path. */
  private static List<Pem> pems(Vertx vertx, List<String> paths, List<Buffer> values, String name) {
    List<Pem> pems = new ArrayList<>();
    for (String path : paths) {
      pems.add(new Pem("'" + path + "'", vertx.fileSystem().readFileBlocking(path).getBytes()));
    }
    values.forEach(value -> pems.add(new Pem("a " + name, value.getBytes())));
    return pems;
  }

  @Override
  public KeysInUse copy() {
    return this;
  }

  @Override
  public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
    Managers managers = inUse;
    String problem = refusal;
    if (managers == null && problem != null) {
      throw new GeneralSecurityException(problem);
    }
    return managers == null ? readKeys(vertx) : managers.keys();
  }

  @Override
  public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
    Managers managers = inUse;
    return managers == null ? readTrust(vertx) : managers.trust();
  }

  // Peers are identified by node id, so the server name selects nothing.

  @Override
  public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
    return serverName -> null;
  }

  @Override
  public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) {
    return serverName -> null;
  }
}
