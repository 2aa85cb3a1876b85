package io.vertxraft.app.impl.service;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the rows of idempotency keys. That of a scoped key begins with its scope. */
public final class KeyScopes {
  /** The longest key, including its scope. */
  public static final int KEY_CHARS_MAX = 255;

  private static final Pattern LENGTH = Pattern.compile("(0|[1-9][0-9]{0,2}):");

  private KeyScopes() {}

  /** Returns the beginning of all keys of a scope, and of no other scope's. */
  public static String prefixOf(String scope) {
    return scope.length() + ":" + scope + "/";
  }

  /** Returns the prefix of the scope that a key has or imitates; otherwise null. */
  public static String prefixIn(String key) {
    Matcher length = LENGTH.matcher(key);
    if (!length.lookingAt()) {
      return null;
    }
    int slash = length.end() + Integer.parseInt(length.group(1));
    return key.startsWith("/", slash) ? key.substring(0, slash + 1) : null;
  }

  /** Returns the name for a plain key that imitates a scope. It is longer than every key. */
  public static String apart(String key) {
    return "-".repeat(KEY_CHARS_MAX + 1 - key.length()) + key;
  }
}
