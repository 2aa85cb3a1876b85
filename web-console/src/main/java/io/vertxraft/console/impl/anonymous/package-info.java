/** The rule for callers of a console without access control. */
package io.vertxraft.console.impl.anonymous;
