package io.vertxraft.impl.options;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Matches option names across spellings: {@code election-timeout-ms} is {@code electionTimeoutMs}.
 */
public final class OptionNames {
  /** Names shorter than this tolerate one typo; longer names tolerate two. */
  private static final int LONG_NAME = 8;

  /** Words that users often omit from a name or add to it. */
  private static final Set<String> UNITS = Set.of("ms", "bytes", "max", "min", "millis", "size");

  private OptionNames() {}

  /** Returns the name in lower case and without separators. */
  public static String plain(String name) {
    return name.replace("-", "")
        .replace("_", "")
        .replace(".", "")
        .replace(" ", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns the option that an unknown key was probably meant to be, or null. */
  static String nearest(String key, Collection<String> names) {
    String best = null;
    int bestDistance = Integer.MAX_VALUE;
    for (String name : names) {
      int distance = distance(plain(key), plain(name));
      int allowed = Math.min(key.length(), name.length()) < LONG_NAME ? 1 : 2;
      if (distance <= allowed && distance < bestDistance) {
        bestDistance = distance;
        best = name;
      }
    }
    return best != null ? best : ofSameWords(key, names);
  }

  /**
   * Matches by words: {@code maxMessageBytes} finds {@code messageBytesMax}, and {@code cacheSize}
   * finds {@code cacheBytes}.
   */
  private static String ofSameWords(String key, Collection<String> names) {
    Set<String> typed = words(key);
    return names.stream()
        .filter(name -> !typed.isEmpty() && typed.equals(words(name)))
        .findFirst()
        .orElse(null);
  }

  private static Set<String> words(String name) {
    Set<String> words = new HashSet<>(VariableNames.words(name));
    words.removeAll(UNITS);
    return words;
  }

  /**
   * Returns the edit distance: insertions, deletions, substitutions and adjacent transpositions.
   */
  private static int distance(String a, String b) {
    int[][] distances = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          distances[i][j] = i + j;
          continue;
        }
        int replaced = distances[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int moved = Math.min(distances[i - 1][j], distances[i][j - 1]) + 1;
        distances[i][j] = Math.min(replaced, moved);
        boolean swapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        if (swapped) {
          distances[i][j] = Math.min(distances[i][j], distances[i - 2][j - 2] + 1);
        }
      }
    }
    return distances[a.length()][b.length()];
  }
}
