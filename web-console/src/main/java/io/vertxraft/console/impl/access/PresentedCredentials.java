package io.vertxraft.console.impl.access;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.authentication.Credentials;
import io.vertx.ext.auth.authentication.TokenCredentials;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Extracts the credentials that a request presents. */
final class PresentedCredentials {
  private static final String BEARER = "Bearer ";
  private static final String BASIC = "Basic ";

  private PresentedCredentials() {}

  static boolean isBearer(String authorization) {
    return authorization != null && hasScheme(authorization, BEARER);
  }

  private static boolean hasScheme(String authorization, String scheme) {
    return authorization.regionMatches(true, 0, scheme, 0, scheme.length());
  }

  /** Parses an {@code Authorization} header; returns null if it is malformed. */
  static Credentials parse(String authorization) {
    if (isBearer(authorization)) {
      return new TokenCredentials(authorization.substring(BEARER.length()).strip());
    }
    if (!hasScheme(authorization, BASIC)) {
      return null;
    }
    try {
      byte[] decoded = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
      String[] parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
      return parts.length == 2 ? new UsernamePasswordCredentials(parts[0], parts[1]) : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns the only common name of the verified client certificate, or null. */
  static String commonName(HttpServerRequest request) {
    return request.connection().isSsl() ? Certificates.commonName(request) : null;
  }

  /** Loaded only for TLS connections, because a custom runtime image may lack java.naming. */
  private static final class Certificates {
    static String commonName(HttpServerRequest request) {
      try {
        X509Certificate own =
            (X509Certificate) request.connection().sslSession().getPeerCertificates()[0];
        List<Rdn> names =
            new LdapName(own.getSubjectX500Principal().getName())
                .getRdns().stream().filter(rdn -> rdn.getType().equalsIgnoreCase("CN")).toList();
        return names.size() == 1 && names.get(0).getValue() instanceof String name ? name : null;
      } catch (SSLPeerUnverifiedException | InvalidNameException e) {
        return null;
      }
    }
  }
}
