package io.vertxraft.console;

import java.util.Locale;

/** What a caller of an {@link AccessControl} may do. Each role includes the ones before it. */
public enum AccessRole {
  /** Sees the console and metrics, but no application data. */
  MONITOR,
  /** Also reads application data, including the console's tables. */
  READ,
  /** Also changes application data. */
  WRITE,
  /** Also runs actions, and sees payloads, the audit log, bundles and backups. */
  ADMIN;

  /** Returns whether this role may do everything that {@code other} may. */
  public boolean includes(AccessRole other) {
    return compareTo(other) >= 0;
  }

  /** Returns the name in credentials files and JSON, such as {@code admin}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
