package io.vertxraft.console;

/**
 * The sender of an HTTP request.
 *
 * @param name the user's name; null if it is unknown
 * @param role the user's role; null if the request has no valid credential
 * @param address the client's IP address, which a trusted proxy may have reported
 */
public record Caller(String name, AccessRole role, String address) {
  /** Returns whether the caller has this role or one that includes it. */
  public boolean has(AccessRole required) {
    return role != null && role.includes(required);
  }

  /** Returns the caller as the audit log names it: {@code alice (192.0.2.7)}, or the address. */
  @Override
  public String toString() {
    return name == null ? address : name + " (" + address + ")";
  }
}
