package io.vertxraft.impl.tls;

import static io.vertxraft.impl.text.Text.format;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/** Creates the JDK's key and trust managers from PEM files, and fails as {@link Pem} does. */
public final class TlsManagers {
  private static final char[] NO_PASSWORD = {};

  private TlsManagers() {}

  /** Returns managers that present each chain with the key at the same position. */
  public static KeyManagerFactory keys(List<Pem> chains, List<Pem> keys)
      throws GeneralSecurityException, IOException {
    if (chains.isEmpty() || chains.size() != keys.size()) {
      throw new IllegalArgumentException(
          format(
              "there are %d certificate chains and %d keys: set one key for each chain",
              chains.size(), keys.size()));
    }
    KeyStore store = emptyStore();
    for (int i = 0; i < keys.size(); i++) {
      X509Certificate[] chain = chains.get(i).certificates().toArray(X509Certificate[]::new);
      store.setKeyEntry("key-" + i, keys.get(i).key(chains.get(i)), NO_PASSWORD, chain);
    }
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory;
  }

  /** Returns managers that trust all certificates in the files. */
  public static TrustManagerFactory trust(List<Pem> files)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Pem file : files) {
      for (X509Certificate certificate : file.certificates()) {
        store.setCertificateEntry("trusted-" + store.size(), certificate);
      }
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory;
  }

  /** Returns whether two keys match. During a rotation, one file may be newer than the other. */
  public static boolean isPair(PrivateKey key, PublicKey owner) throws GeneralSecurityException {
    if (key.getAlgorithm().equals("RSASSA-PSS")) {
      // Such a key may restrict the parameters of its signatures.
      return key instanceof RSAKey own
          && owner instanceof RSAKey other
          && own.getModulus().equals(other.getModulus());
    }
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA", "DSA" -> "SHA256with" + key.getAlgorithm();
              default -> key.getAlgorithm();
            });
    // The JDK's EdDSA cannot verify a message for which update was never called.
    signature.initSign(key);
    signature.update((byte) 0);
    byte[] signed = signature.sign();
    signature.initVerify(owner);
    signature.update((byte) 0);
    return signature.verify(signed);
  }

  /** The store exists only in memory. PKCS #12 would run a slow key derivation. */
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
