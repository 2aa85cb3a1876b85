/** Authentication, roles, trusted proxies and cross-site checks. */
package io.vertxraft.console.impl.access;
