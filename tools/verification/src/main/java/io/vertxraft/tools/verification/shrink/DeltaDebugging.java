package io.vertxraft.tools.verification.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Removes ever smaller chunks from a list that causes a failure (Zeller and Hildebrandt 2002). */
public final class DeltaDebugging {
  private DeltaDebugging() {}

  /** Returns a sublist that still fails, and does not without any one of its elements. */
  public static <T> List<T> reduce(List<T> all, Predicate<List<T>> fails) {
    List<T> best = all;
    int chunk = Math.max(1, best.size() / 2);
    while (chunk >= 1) {
      int before = best.size();
      int from = 0;
      while (from < best.size()) {
        List<T> fewer = new ArrayList<>(best);
        fewer.subList(from, Math.min(fewer.size(), from + chunk)).clear();
        if (fails.test(fewer)) {
          best = fewer;
        } else {
          from += chunk;
        }
      }
      if (best.size() == before || chunk > best.size()) {
        chunk /= 2;
      }
    }
    return best;
  }
}
