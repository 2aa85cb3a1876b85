package io.vertxraft.peer.impl;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.resolver.dns.DnsErrorCauseException;
import io.netty.resolver.dns.DnsNameResolverException;
import io.vertxraft.peer.impl.Dialer.Ending;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLException;

/**
 * Why a connection has failed.
 *
 * @param reason a description, with the remedy if one is known
 * @param ending the category, which determines whether the failure may be transient
 */
public record Failure(String reason, Ending ending) {
  /** The prefix of a TLS alert from the peer in the JDK's messages. */
  private static final String ALERT = "Received fatal alert: ";

  private static final String PLAIN_TEXT =
      "only one end speaks TLS: set keyCertOptions and trustOptions on all members,"
          + " or on none";

  /** Classifies an exception. */
  public static Failure of(Throwable thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable e = thrown; e != null && causes.size() < 10; e = e.getCause()) {
      causes.add(e);
    }
    for (Throwable cause : causes) {
      if (cause instanceof UnknownHostException) {
        boolean isUnanswered = causes.stream().anyMatch(Failure::isOfNameServer);
        return new Failure(
            "its name cannot be resolved: " + Reasons.of(cause),
            isUnanswered ? Ending.BROKEN : Ending.UNRESOLVED);
      }
      if (cause instanceof CertificateExpiredException) {
        return refused("its certificate has expired: " + Reasons.of(cause));
      }
      if (cause instanceof CertificateNotYetValidException) {
        return refused(
            "its certificate is not valid yet, or a clock is wrong: " + Reasons.of(cause));
      }
      if (cause instanceof CertPathBuilderException) {
        return refused("its certificate is not signed by an authority in trustOptions");
      }
    }
    for (Throwable cause : causes) {
      // For example if a trusted authority has the issuer's name, but another key.
      if (cause instanceof CertPathValidatorException) {
        return refused(
            "its certificate is invalid, or not signed by an authority in trustOptions: "
                + Reasons.of(cause));
      }
    }
    for (Throwable cause : causes) {
      if (cause instanceof SSLException) {
        return tls(Reasons.of(cause));
      }
    }
    boolean isRefused =
        causes.stream()
            .anyMatch(
                e -> e instanceof ConnectException && !(e instanceof ConnectTimeoutException));
    return new Failure(Reasons.of(thrown), isRefused ? Ending.NOBODY_LISTENS : Ending.BROKEN);
  }

  /**
   * Returns whether a name server has failed to say whether a name exists. Netty reports a refused
   * query like a name without an address.
   */
  private static boolean isOfNameServer(Throwable cause) {
    return cause instanceof DnsNameResolverException
        || (cause instanceof DnsErrorCauseException error
            && !DnsResponseCode.NXDOMAIN.equals(error.getCode()));
  }

  private static Failure tls(String message) {
    // Newer JDKs put the name of the alert before it.
    int at = message.indexOf(ALERT);
    if (at >= 0) {
      String alert = message.substring(at + ALERT.length());
      return refused(
          alert.toLowerCase(Locale.ROOT).contains("certificate") || alert.contains("unknown_ca")
              ? "it does not accept this node's certificate: " + alert
              : "it ended the TLS handshake: " + alert);
    }
    if (message.startsWith("not an SSL/TLS record")) {
      return refused(PLAIN_TEXT);
    }
    // A peer that stops during the handshake also causes this.
    return new Failure("the TLS handshake failed: " + message, Ending.BROKEN);
  }

  private static Failure refused(String reason) {
    return new Failure(reason, Ending.REFUSED);
  }
}
