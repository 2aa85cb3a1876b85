package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertxraft.impl.text.Words;
import java.net.URI;
import java.net.URISyntaxException;

/** Detects requests that a page of another origin has made a browser send. */
public final class CrossSite {
  private CrossSite() {}

  /** Returns why a request is cross-origin, or null if it is not. */
  public static String whyForeign(HttpServerRequest request) {
    // Pages cannot set this header, and it stays true when a proxy replaces Host.
    String site = request.getHeader("Sec-Fetch-Site");
    if (site != null) {
      return site.equals("same-origin") || site.equals("none")
          ? null
          : format("cross-origin request rejected (Sec-Fetch-Site is '%s')", Words.plain(site));
    }
    // Browsers send Sec-Fetch-Site only to HTTPS and loopback origins.
    String origin = request.getHeader("Origin");
    return origin == null || isOwn(origin, request.authority())
        ? null
        : format(
            "cross-origin request rejected (Origin is '%s', but Host is '%s'); a reverse proxy must"
                + " preserve the Host header, in nginx with 'proxy_set_header Host $http_host;'",
            Words.plain(origin), Words.plain(String.valueOf(request.authority())));
  }

  /** Compares only the authority, because a proxy may terminate TLS. */
  private static boolean isOwn(String origin, HostAndPort authority) {
    try {
      String theirs = new URI(origin).getAuthority();
      return authority != null && theirs != null && theirs.equalsIgnoreCase(authority.toString());
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
