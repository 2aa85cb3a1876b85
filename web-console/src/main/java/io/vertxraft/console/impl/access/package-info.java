/**
 * Authentication, roles, trusted proxies and cross-site checks.
 *
 * <p><b>Browsers sign in with basic authentication.</b> They attach it to {@code EventSource} and
 * downloads, so there are no sessions, cookies or login page. The price is that there is no
 * sign-out, and that unsafe methods need a cross-origin check.
 */
package io.vertxraft.console.impl.access;
