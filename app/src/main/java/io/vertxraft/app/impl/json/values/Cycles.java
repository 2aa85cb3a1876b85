package io.vertxraft.app.impl.json.values;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Finds the objects of a state that lie on a cycle, or between two. The result does not depend on
 * the order of fields or elements.
 */
public final class Cycles {
  private record Visit(Object object, Iterator<?> parts) {}

  private Cycles() {}

  /** Uses no recursion, because a path through a graph may be as long as the graph is large. */
  static Set<Object> of(Object root, Shapes shapes) {
    Set<Object> seen = identitySet();
    Set<Object> open = identitySet();
    Set<Object> leadsToCycle = identitySet();
    Deque<Object> onCycle = new ArrayDeque<>();
    Deque<Visit> visits = new ArrayDeque<>();
    visits.push(new Visit(null, List.of(root).iterator()));
    while (visits.size() > 1 || visits.element().parts().hasNext()) {
      Object part;
      if (visits.element().parts().hasNext()) {
        part = visits.element().parts().next();
        Collection<?> parts = seen.contains(part) ? List.of() : shapes.partsOf(part);
        if (open.contains(part)) {
          leadsToCycle.add(part);
          onCycle.add(part);
        } else if (!parts.isEmpty()) {
          seen.add(part);
          open.add(part);
          visits.push(new Visit(part, parts.iterator()));
        }
      } else {
        part = visits.pop().object();
        open.remove(part);
      }
      if (leadsToCycle.contains(part) && visits.size() > 1) {
        leadsToCycle.add(visits.element().object());
      }
    }
    Set<Object> found = identitySet();
    for (Object next; (next = onCycle.poll()) != null; ) {
      if (found.add(next)) {
        shapes.partsOf(next).stream().filter(leadsToCycle::contains).forEach(onCycle::add);
      }
    }
    return found;
  }

  public static Set<Object> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>(2));
  }
}
