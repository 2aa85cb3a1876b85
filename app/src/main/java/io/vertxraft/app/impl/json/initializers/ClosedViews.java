package io.vertxraft.app.impl.json.initializers;

import io.vertxraft.app.impl.json.values.ClosedFields;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fields;
import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * The views of the JDK whose container not even {@link ClosedFields} can read, such as a {@code
 * subList}. A container is theirs if changing it, in a spare instance, changes them.
 */
@SuppressWarnings("unchecked") // no application sees the spare containers again
final class ClosedViews {
  static final Class<?> AS_LIST = Arrays.asList().getClass();

  /** An element that no view has, and that a container in natural order accepts. */
  private enum Marker {
    INSTANCE
  }

  private static final Object MARKER = Marker.INSTANCE;
  private static final Map<Class<?>, Class<?>> OWN_SPLITERATORS =
      Map.of(
          TreeSet.class, new TreeSet<>().spliterator().getClass(),
          ConcurrentSkipListSet.class, new ConcurrentSkipListSet<>().spliterator().getClass());

  /** A view, and its content before any container was changed. */
  private record View(Route holder, Object object, List<?> before) {
    /** Returns null for a value that is no view, or a broken one. */
    static View of(Route holder, Object value) {
      List<?> content = value != null && isOne(value) ? contentOf(value) : null;
      return content == null ? null : new View(holder, value, content);
    }
  }

  /** Leads from a saved container to one of its views. */
  record Source(Route container, Route.Step step) {}

  private final Function<Class<?>, Object> samples;

  /** Takes a function that returns any instance of a class, or null. */
  ClosedViews(Function<Class<?>, Object> samples) {
    this.samples = samples;
  }

  static boolean isOne(Object value) {
    Class<?> own = OWN_SPLITERATORS.get(value.getClass());
    if (own != null) {
      // A range of a sorted set has the class of the set.
      return ((Collection<?>) value).spliterator().getClass() != own;
    }
    // A reversed LinkedList is Externalizable, only to refuse serialization.
    return Fields.isOfJdk(value.getClass())
        && (!(value instanceof Serializable) || value instanceof Externalizable)
        && (value instanceof Collection
            || value instanceof Map
            || value instanceof Map.Entry
            || (value instanceof Buffer buffer && !buffer.hasArray()));
  }

  /** Returns whether a view follows its container when that is cleared and filled again. */
  static boolean survivesRefill(Object view) {
    return view instanceof Map || (view instanceof Collection && !isSubList(view));
  }

  /**
   * Returns the sources of those views that show a saved container, by their holders. Destroys the
   * content of the containers.
   *
   * @param twin another instance, which reveals the containers and arrays that both share
   */
  Map<Route, Source> sourcesOf(
      Collection<Route> holders, List<Route> saved, Object spare, Object twin) {
    List<View> views =
        holders.stream().map(at -> View.of(at, at.read(spare))).filter(Objects::nonNull).toList();
    Map<Route, Object> containers = new LinkedHashMap<>();
    for (Route route : saved) {
      Object part = route.read(spare);
      if (hasOwnContent(part, route.read(twin))) {
        containers.put(route, part instanceof Object[] array ? Arrays.asList(array) : part);
      }
    }
    Map<Route, Source> sources = new HashMap<>();
    containers.forEach(
        (route, container) -> {
          List<View> candidates =
              views.stream()
                  .filter(view -> !sources.containsKey(view.holder()))
                  .filter(
                      view -> (view.object() instanceof Buffer) == container.getClass().isArray())
                  .toList();
          if (!candidates.isEmpty()) {
            stepsTo(candidates, container)
                .forEach((holder, step) -> sources.put(holder, new Source(route, step)));
          }
        });
    return sources;
  }

  /**
   * Returns whether {@link #sourcesOf} misses the ranges of an array, because it holds only nulls
   * and its elements have no sample.
   */
  boolean isUnchangeable(Object container) {
    Object part = AS_LIST.isInstance(container) ? ClosedFields.wrappedBy(container) : container;
    return part instanceof Object[] array
        && isAllNull(Arrays.asList(array))
        && markerOf(array.getClass().getComponentType()) == null;
  }

  /** Returns whether a view may be a range of such an array. */
  static boolean isRangeOfNulls(Object view) {
    return view instanceof List
        && view.getClass().getEnclosingClass() == AbstractList.class
        && isAllNull(contentOf(view));
  }

  private static boolean isAllNull(List<?> list) {
    return list != null && !list.isEmpty() && list.stream().allMatch(Objects::isNull);
  }

  private Object markerOf(Class<?> type) {
    return type.isInstance(MARKER) ? MARKER : samples.apply(type);
  }

  /** Returns whether a value is a view of a container that no load creates again. Changes that. */
  static boolean anyFollows(List<Object> values, Object container) {
    List<View> views =
        values.stream()
            .filter(value -> !(value instanceof Buffer || isSubList(value)))
            .map(value -> View.of(Route.EMPTY, value))
            .filter(Objects::nonNull)
            .toList();
    return !views.isEmpty() && !new ClosedViews(type -> null).stepsTo(views, container).isEmpty();
  }

  private static boolean hasOwnContent(Object part, Object twin) {
    if (part == null || part == twin) {
      return false;
    }
    return AS_LIST.isInstance(part)
        ? AS_LIST.isInstance(twin) && ClosedFields.wrappedBy(part) != ClosedFields.wrappedBy(twin)
        : part.getClass().isArray()
            || ((part instanceof Map || part instanceof Collection)
                && Initializers.canCreate(part.getClass())
                && !isOne(part));
  }

  private Map<Route, Route.Step> stepsTo(List<View> views, Object container) {
    Map<Route, Route.Step> steps = new HashMap<>();
    try {
      if (container instanceof List) {
        addRanges(views, (List<Object>) container, steps);
      }
      change(container);
    } catch (RuntimeException refused) {
      // What it has accepted until then may still show.
    }
    for (View view : views) {
      if (!steps.containsKey(view.holder()) && !view.before().equals(contentOf(view.object()))) {
        steps.put(view.holder(), Route.unknownView());
      }
    }
    return steps;
  }

  /** Replaces one element after another, which changes the first element of a range in its turn. */
  private void addRanges(List<View> views, List<Object> list, Map<Route, Route.Step> steps) {
    List<View> ranges = new ArrayList<>(views);
    ranges.removeIf(view -> !isSubList(view.object()) || view.before().isEmpty());
    boolean isArray = AS_LIST.isInstance(list);
    Class<?> type =
        isArray ? ClosedFields.wrappedBy(list).getClass().getComponentType() : Object.class;
    Object marker = list.contains(null) ? markerOf(type) : MARKER;
    for (int at = 0; at < list.size() && (isArray || !ranges.isEmpty()); at++) {
      list.set(at, list.get(at) == null ? marker : null);
      for (int i = ranges.size() - 1; i >= 0; i--) {
        View range = ranges.get(i);
        if (((List<?>) range.object()).get(0) != range.before().get(0)) {
          steps.put(ranges.remove(i).holder(), Route.subList(at, at + range.before().size()));
        }
      }
    }
  }

  static boolean isSubList(Object view) {
    return view instanceof List && ContainerTypes.isView(view);
  }

  private static void change(Object container) {
    if (container instanceof Map) {
      Map<Object, Object> map = (Map<Object, Object>) container;
      map.replaceAll((key, value) -> MARKER);
      map.clear();
      map.putAll(markerFor(container));
    } else if (container instanceof Collection) {
      ((Collection<Object>) ContainerRules.cleared(container))
          .addAll(markerFor(container).navigableKeySet());
    } else if (container instanceof byte[] bytes) {
      for (int at = 0; at < bytes.length; at++) {
        bytes[at]++;
      }
    } else if (container instanceof char[] chars) {
      for (int at = 0; at < chars.length; at++) {
        chars[at]++;
      }
    } else {
      for (int at = 0; at < Array.getLength(container); at++) {
        Array.setByte(container, at, (byte) (Array.getDouble(container, at) == 0 ? 1 : 0));
      }
    }
  }

  /** An empty tree takes the content of one with the same comparator without calling that. */
  private static NavigableMap<Object, Object> markerFor(Object container) {
    return new TreeMap<Object, Object>(Map.of(MARKER, MARKER)) {
      @Override
      public Comparator<Object> comparator() {
        return (Comparator<Object>) ContainerKind.comparatorOf(container);
      }
    };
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
