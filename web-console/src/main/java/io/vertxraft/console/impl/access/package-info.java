/**
 * Authentication, roles, trusted proxies and cross-site checks.
 *
 * <p><b>Browsers sign in with basic authentication.</b> They attach it to {@code EventSource} and
 * downloads, so there are no sessions, cookies or login page. The price is that there is no
 * sign-out, and that unsafe methods need a cross-origin check.
 *
 * <p><b>Credentials are local files, not replicated state.</b> They must work when the quorum is
 * lost, which is when operators need them. Data requests have their own router, so the role check
 * precedes routing and no spelling of a path can skip it.
 */
package io.vertxraft.console.impl.access;
