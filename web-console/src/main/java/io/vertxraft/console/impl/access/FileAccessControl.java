package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.Credentials;
import io.vertx.ext.auth.authentication.TokenCredentials;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.auth.authorization.Authorization;
import io.vertx.ext.auth.authorization.RoleBasedAuthorization;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.Caller;
import io.vertxraft.console.impl.access.CredentialTable.Account;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.text.Words;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Access control by a credentials file, or by none. */
public final class FileAccessControl implements AccessControl {
  private static final Logger LOG = Logs.of(AccessControl.class);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final String CALLER = Caller.class.getName();
  private static final String PROVIDER = "vertx-raft";

  /** Only an authentication handler can set the user of a request. */
  private final SimpleAuthenticationHandler signIn =
      SimpleAuthenticationHandler.create()
          .authenticate(
              request -> {
                Caller caller = request.get(CALLER);
                return Future.succeededFuture(user(caller.name(), caller.role()));
              });

  private final TrustedProxies proxies;
  private final String userHeader;

  /** Null without a credentials file. */
  private final WatchedFiles file;

  private volatile CredentialTable table;
  private long unknownTokens;
  private long loggedAtNanos = System.nanoTime() - LOG_INTERVAL_NANOS;

  private FileAccessControl(Vertx vertx, AccessControlOptions options) {
    this.proxies = new TrustedProxies("trustedProxies", options.getTrustedProxies());
    this.userHeader = options.getProxyUserHeader();
    if (userHeader != null && options.getTrustedProxies().isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "proxyUserHeader is '%s', but no proxy is trusted: set trustedProxies", userHeader));
    }
    String path = options.getCredentialsFile();
    this.file =
        path == null
            ? null
            : new WatchedFiles(
                vertx,
                "the credentials",
                "only the valid lines count",
                List.of(Path.of(path)),
                this::load);
  }

  /** Like {@link AccessControl#create}, but without a file every caller is an admin. */
  public static Future<AccessControl> create(Vertx vertx, AccessControlOptions options) {
    FileAccessControl access;
    try {
      access = new FileAccessControl(vertx, options);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
    return access.file == null
        ? Future.succeededFuture(access)
        : access.file.start(options.getReloadIntervalMs()).map(access);
  }

  /** A mistake in the file must not keep a deleted credential valid. */
  private void load(List<Buffer> contents) {
    try {
      table = CredentialTable.parse(OptionText.ofFile("the file", contents.get(0).getBytes()));
    } catch (IllegalArgumentException e) {
      table = CredentialTable.ofValidLines(contents.get(0).toString());
      throw e;
    }
  }

  @Override
  public boolean isEnabled() {
    return file != null;
  }

  @Override
  public Caller identify(HttpServerRequest request) {
    String address = proxies.clientAddress(request);
    String named = namedByProxy(request);
    if (file == null) {
      return new Caller(named == null ? null : Words.plain(named), AccessRole.ADMIN, address);
    }
    String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
    Account account;
    if (named != null) {
      account = table.byProxy(named);
    } else if (authorization != null) {
      account = find(PresentedCredentials.parse(authorization));
      if (account == null) {
        logUnknownToken(address);
      }
    } else {
      account = table.byCertificate(PresentedCredentials.commonName(request));
    }
    return account == null
        ? new Caller(named == null ? null : Words.plain(named), null, address)
        : new Caller(account.name(), account.role(), address);
  }

  /** A proxy that appends to the client's header instead of replacing it names nobody. */
  private String namedByProxy(HttpServerRequest request) {
    if (userHeader == null || !proxies.sent(request)) {
      return null;
    }
    List<String> names = request.headers().getAll(userHeader);
    return names.size() == 1 && !names.get(0).isBlank() ? names.get(0).strip() : null;
  }

  private Account find(Credentials credentials) {
    if (credentials instanceof UsernamePasswordCredentials basic) {
      Account account = table.byToken(basic.getPassword());
      return account != null && account.name().equals(basic.getUsername()) ? account : null;
    }
    return credentials instanceof TokenCredentials bearer ? table.byToken(bearer.getToken()) : null;
  }

  private synchronized void logUnknownToken(String address) {
    unknownTokens++;
    long now = System.nanoTime();
    if (now - loggedAtNanos >= LOG_INTERVAL_NANOS) {
      loggedAtNanos = now;
      LOG.log(
          Level.WARNING,
          "a request from {0} has an unknown token ({1} so far; logged at most once a minute)",
          address,
          unknownTokens);
    }
  }

  @Override
  public Future<User> authenticate(Credentials credentials) {
    Account account = file == null ? null : find(credentials);
    return account == null
        ? Future.failedFuture("the token is unknown, or belongs to another user")
        : Future.succeededFuture(user(account.name(), account.role()));
  }

  private static User user(String name, AccessRole role) {
    User user = User.fromName(name);
    user.authorizations().put(PROVIDER, authorizations(role));
    return user;
  }

  private static Set<Authorization> authorizations(AccessRole role) {
    return Arrays.stream(AccessRole.values())
        .filter(role::includes)
        .map(included -> RoleBasedAuthorization.create(included.label()))
        .collect(Collectors.toSet());
  }

  @Override
  public Handler<RoutingContext> require(AccessRole role) {
    return request -> {
      Caller caller = identify(request.request());
      Denial denial = Denial.of(request.request(), caller, role);
      if (denial != null) {
        denial.send(request.response());
        return;
      }
      if (request.user() != null && isStale(request.user(), caller)) {
        // Also ends the session, whose data belongs to the previous user or role.
        request.userContext().clear();
      }
      if (caller.name() == null) {
        request.next();
      } else {
        signIn.handle(request.put(CALLER, caller));
      }
    };
  }

  /**
   * Returns whether the user that a session or an earlier handler has set contradicts the caller.
   * An authentication handler would keep it. An anonymous caller leaves other providers' users.
   */
  private static boolean isStale(User user, Caller caller) {
    Set<Authorization> granted = new HashSet<>();
    user.authorizations().forEach(PROVIDER, granted::add);
    return caller.name() == null
        ? !granted.isEmpty()
        : !caller.name().equals(user.subject()) || !granted.equals(authorizations(caller.role()));
  }

  @Override
  public Future<String> authorize(RoutingContext request, String action) {
    Caller caller = identify(request.request());
    Denial denial = Denial.of(request.request(), caller, AccessRole.ADMIN);
    return denial == null
        ? Future.succeededFuture(caller.toString())
        : Future.failedFuture(denial.message());
  }

  @Override
  public List<String> warnings() {
    return file == null ? List.of() : Stream.ofNullable(file.warning()).toList();
  }

  @Override
  public Future<Void> reload() {
    return file == null ? Future.succeededFuture() : file.reload();
  }

  @Override
  public Future<Void> close() {
    return file == null ? Future.succeededFuture() : file.close();
  }
}
