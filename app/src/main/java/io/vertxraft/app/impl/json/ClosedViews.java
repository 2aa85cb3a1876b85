package io.vertxraft.app.impl.json;

import java.io.Serializable;
import java.nio.Buffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The views of the JDK whose container not even {@link ClosedFields} can read, such as a {@code
 * subList}. A container is theirs if changing it, in a spare instance, changes them.
 */
@SuppressWarnings("unchecked") // no application sees the spare containers again
final class ClosedViews {
  static final Class<?> AS_LIST = Arrays.asList().getClass();

  /** An element that no view has, and that an empty sorted container accepts. */
  private enum Marker {
    INSTANCE
  }

  private static final Object MARKER = Marker.INSTANCE;
  private static final Map<Class<?>, Class<?>> OWN_SPLITERATORS =
      Map.of(
          TreeSet.class, new TreeSet<>().spliterator().getClass(),
          ConcurrentSkipListSet.class, new ConcurrentSkipListSet<>().spliterator().getClass());

  private ClosedViews() {}

  static boolean isOne(Object value) {
    Class<?> own = OWN_SPLITERATORS.get(value.getClass());
    if (own != null) {
      // A range of a sorted set has the class of the set.
      return ((Collection<?>) value).spliterator().getClass() != own;
    }
    return Containers.isOfJdk(value.getClass())
        && !(value instanceof Serializable)
        && (value instanceof Collection
            || value instanceof Map
            || value instanceof Map.Entry
            || (value instanceof Buffer buffer && !buffer.hasArray()));
  }

  /** Returns whether a view follows its container when that is cleared and filled again. */
  static boolean survivesRefill(Object view) {
    return view instanceof Map || (view instanceof Collection && !(view instanceof List));
  }

  /**
   * Returns the step from a container to a view, or null if that is no view of it. Destroys the
   * content of the container.
   *
   * @param twin the container of another instance, which reveals an array that both share
   */
  static Route.Step stepTo(Object view, Object container, Object twin) {
    boolean hasOwnContent =
        AS_LIST.isInstance(container)
            ? AS_LIST.isInstance(twin)
                && ClosedFields.wrappedBy(container) != ClosedFields.wrappedBy(twin)
            : container instanceof byte[]
                || (container != null
                    && Initializers.canCreate(container.getClass())
                    && !isOne(container));
    List<?> before = hasOwnContent ? contentOf(view) : null;
    if (before == null) {
      return null;
    }
    try {
      int from = offsetOf(view, container);
      if (from >= 0) {
        return Route.subList(from, from + before.size());
      }
      change(container);
    } catch (RuntimeException refused) {
      // What it has accepted until then may still show.
    }
    return before.equals(contentOf(view)) ? null : Route.unknownView();
  }

  private static int offsetOf(Object view, Object container) {
    if (view instanceof List<?> range
        && ContainerTypes.isView(range)
        && !range.isEmpty()
        && container instanceof List) {
      List<Object> list = (List<Object>) container;
      Object first = range.get(0);
      for (int at = 0; at < list.size(); at++) {
        list.set(at, list.get(at) == null ? MARKER : null);
        if (range.get(0) != first) {
          return at;
        }
      }
    }
    return -1;
  }

  private static void change(Object container) {
    if (container instanceof byte[] bytes) {
      for (int at = 0; at < bytes.length; at++) {
        bytes[at]++;
      }
    } else if (container instanceof Map) {
      Map<Object, Object> map = (Map<Object, Object>) container;
      map.replaceAll((key, value) -> MARKER);
      map.clear();
      map.put(MARKER, MARKER);
    } else if (container instanceof Collection) {
      ((Collection<Object>) Initializers.cleared(container)).add(MARKER);
    }
  }

  /** Returns a copy of what a view shows, or null if a change of its container has broken it. */
  static List<?> contentOf(Object view) {
    try {
      if (view instanceof Map.Entry<?, ?> entry) {
        return Arrays.asList(entry.getValue());
      }
      if (view instanceof Buffer) {
        return List.of(view.hashCode());
      }
      Collection<?> all = view instanceof Map<?, ?> map ? map.values() : (Collection<?>) view;
      return Arrays.asList(all.toArray());
    } catch (RuntimeException broken) {
      return null;
    }
  }
}
