package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.impl.tls.TlsManagers;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * The validity of the configured certificates.
 *
 * @param ownBegin the start of the node's own certificate; null if unknown
 * @param ownEnd the earliest expiry in its chain
 * @param trustedEnd the latest expiry of a trusted authority
 * @param ownChain the node's own certificate and its issuers
 * @param isTrusted false if that chain leads to no trusted authority
 */
record CertificateDates(
    Instant ownBegin,
    Instant ownEnd,
    Instant trustedEnd,
    List<Certificate> ownChain,
    boolean isTrusted) {
  static final CertificateDates UNKNOWN =
      new CertificateDates(null, Instant.MAX, Instant.MAX, List.of(), true);

  private static final Duration WARNING_PERIOD = Duration.ofDays(30);

  /**
   * Short-lived certificates are renewed late, so they cause a warning only in their last third.
   */
  private static final int LIFETIME_DIVISOR = 3;

  private static final List<String> KEY_TYPES = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS", "DSA");

  /**
   * Reads the certificates of the managers.
   *
   * @throws GeneralSecurityException if the key does not match the certificate
   */
  static CertificateDates of(KeysInUse.Managers managers) throws GeneralSecurityException {
    Instant begin = null;
    Instant end = Instant.MAX;
    X509Certificate[] own = {};
    for (KeyManager manager : managers.keys().getKeyManagers()) {
      if (manager instanceof X509KeyManager keys) {
        for (String type : KEY_TYPES) {
          String[] aliases = keys.getServerAliases(type, null);
          for (String alias : aliases == null ? new String[0] : aliases) {
            X509Certificate[] chain = keys.getCertificateChain(alias);
            if (!TlsManagers.isPair(keys.getPrivateKey(alias), chain[0].getPublicKey())) {
              throw new GeneralSecurityException("the key does not belong to the certificate");
            }
            own = chain;
            begin = chain[0].getNotBefore().toInstant();
            for (X509Certificate certificate : chain) {
              end = earlier(end, certificate.getNotAfter().toInstant());
            }
          }
        }
      }
    }
    Instant trusted = null;
    boolean isTrusted = false;
    for (TrustManager manager : managers.trust().getTrustManagers()) {
      if (manager instanceof X509TrustManager authorities) {
        isTrusted |= own.length > 0 && trusts(authorities, own);
        for (X509Certificate certificate : authorities.getAcceptedIssuers()) {
          Instant one = certificate.getNotAfter().toInstant();
          trusted = trusted == null || one.isAfter(trusted) ? one : trusted;
        }
      }
    }
    if (begin == null || trusted == null) {
      throw new GeneralSecurityException(
          "no key with a certificate, or no trusted certificate, was found; a store shows them"
              + " only with its password, which may be empty");
    }
    return new CertificateDates(begin, end, trusted, List.of(own), isTrusted);
  }

  private static boolean trusts(X509TrustManager authorities, X509Certificate[] chain) {
    try {
      authorities.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return true;
    } catch (CertificateException e) {
      // Dates are checked after the issuer has been found, and are reported separately.
      return e.getCause() instanceof CertPathValidatorException invalid
          && (invalid.getReason() == BasicReason.EXPIRED
              || invalid.getReason() == BasicReason.NOT_YET_VALID);
    }
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /**
   * Describes a certificate that has expired or expires soon, with the remedy; null if there is
   * none.
   */
  String trouble(Instant now, KeyCertOptions key, TrustOptions trust) {
    if (ownBegin == null) {
      return null;
    }
    Duration lifetime = Duration.between(ownBegin, ownEnd);
    Duration told = lifetime.dividedBy(LIFETIME_DIVISOR);
    if (now.isAfter(ownEnd.minus(told.compareTo(WARNING_PERIOD) < 0 ? told : WARNING_PERIOD))) {
      return format(
          "the certificate%s %s: replace it; the new one is loaded without a restart",
          in(TlsFiles.certificates(key)), when(ownEnd, now));
    }
    if (now.isAfter(trustedEnd.minus(WARNING_PERIOD))) {
      return format(
          "the last trusted certificate authority%s %s: add a new authority on all"
              + " members, then replace the members' certificates with ones that it has issued",
          in(TlsFiles.files(null, trust)), when(trustedEnd, now));
    }
    return null;
  }

  static String in(List<String> files) {
    return files.isEmpty() ? "" : " in " + String.join(", ", files);
  }

  /** Uses a date instead of a number of days, so that the text does not change daily. */
  private static String when(Instant end, Instant now) {
    LocalDate date = LocalDate.ofInstant(end, ZoneOffset.UTC);
    return now.isAfter(end)
        ? format("has expired on %s, and new connections fail", date)
        : format("expires on %s", date);
  }
}
