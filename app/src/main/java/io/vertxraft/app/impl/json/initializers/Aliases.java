package io.vertxraft.app.impl.json.initializers;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.json.graph.Marks;
import io.vertxraft.app.impl.json.values.Cycles;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Fingerprint.Mode;
import io.vertxraft.app.impl.json.values.Shapes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The references from unsaved fields and comparators into the saved state, which the initializers
 * of a class create. A load replaces the saved objects, so it then points these references at the
 * loaded ones. A snapshot fails if one cannot be changed, and would show other content.
 *
 * <p>They are found in a new instance of each class. Thus a cache that handlers fill has none, and
 * the search never enters an object that two instances share, such as a logger.
 */
public final class Aliases {
  /** Routes of any length lead to this many objects. Reading all of them takes quadratic time. */
  private static final int SAVED_MAX = 10_000;

  private static final int HELD_MAX = 2_000;

  /** Routes of up to this many steps lead to further objects. */
  private static final int SHORT_STEPS = 12;

  private static final int SAVED_BY_SHORT_MAX = 100_000;

  /**
   * Two routes that lead to one object in a new instance.
   *
   * @param name part of snapshots; it omits the class, which may be renamed
   * @param initial the hash of that object
   */
  private record Alias(Class<?> owner, String name, Route holder, Route target, Long initial) {

    Object targetIn(Object object) {
      return target.identifies() ? target.read(object) : null;
    }

    String loss() {
      return format(
          "%s%s refers to the object that began at %1$s%s, and a load would disconnect it: get the object from the saved fields where it is used",
          owner.getSimpleName(), holder, target);
    }
  }

  /**
   * A route to an object, which begins with the field {@code start} of the part at {@code home}.
   */
  private record Holder(Route home, Route start, Route route) {}

  private final Shapes shapes;
  private final ClosedViews views;
  private final Map<Class<?>, List<Alias>> byOwner = new HashMap<>();

  /** Takes a function that returns any instance of a class, or null. */
  public Aliases(Shapes shapes, Function<Class<?>, Object> samples) {
    this.shapes = shapes;
    this.views = new ClosedViews(samples);
  }

  /**
   * Adds the aliases of a class.
   *
   * @param instances returns null if it cannot create one
   * @param reload returns a saved and loaded copy of an instance, or null if that fails
   */
  public void find(Class<?> type, Supplier<Object> instances, UnaryOperator<Object> reload) {
    Object owner = type.isRecord() ? null : instances.get();
    Object twin = owner == null ? null : instances.get();
    IdentityHashMap<Object, Route> saved =
        savedParts(owner, twin, SAVED_BY_SHORT_MAX, SAVED_BY_SHORT_MAX, SHORT_STEPS);
    // A large container must not hide the objects behind it.
    saved.putAll(savedParts(owner, twin, SAVED_MAX, Route.ITERATED_MAX, Integer.MAX_VALUE));
    List<Holder> holders = new ArrayList<>();
    saved.forEach(
        (part, home) -> {
          for (Route start : home.isFixed() ? holdersIn(part, home) : List.<Route>of()) {
            routesInto(saved, start, owner, twin)
                .forEach(route -> holders.add(new Holder(home, start, route)));
          }
        });
    List<Route> closed =
        holders.stream()
            .map(Holder::route)
            .filter(at -> !saved.containsKey(at.read(owner)))
            .toList();
    Map<Route, Route> viewed =
        closed.isEmpty() ? Map.of() : disconnected(closed, saved, instances, reload);
    List<Alias> found = new ArrayList<>();
    for (Holder holder : holders) {
      Object held = holder.route().read(owner);
      Route target = saved.containsKey(held) ? saved.get(held) : viewed.get(holder.route());
      // The class of a part has the aliases within it.
      if (target != null
          && (holder.home().steps().isEmpty() || !target.startsWith(holder.home()))) {
        found.add(
            new Alias(type, holder.start() + "=" + target, holder.route(), target, hashOf(held)));
      }
    }
    if (!found.isEmpty()) {
      found.sort(Comparator.comparing(Alias::name));
      byOwner.put(type, found);
    }
  }

  private static List<Route> holdersIn(Object part, Route home) {
    return Route.fields(part)
        .map(
            field -> {
              Route route = home.then(Route.field(field));
              return Route.isLoaded(field, part) ? route.then(Route.comparator()) : route;
            })
        .toList();
  }

  /** Finds several routes to one object, because each place of a lambda needs its replacement. */
  private static List<Route> routesInto(
      IdentityHashMap<Object, Route> saved, Route start, Object owner, Object twin) {
    List<Route> found = new ArrayList<>();
    List<Route> routes = new ArrayList<>(List.of(start));
    Set<Object> seen = Cycles.identitySet();
    for (int i = 0; i < routes.size(); i++) {
      Route route = routes.get(i);
      Object part = ownPart(route, owner, twin);
      if (part == null || passes(route, owner, part)) {
        continue;
      }
      if (saved.containsKey(part) || ClosedViews.isOne(part)) {
        found.add(route);
      }
      boolean isNewAndNear = seen.add(part) && route.steps().size() < SHORT_STEPS;
      if (!saved.containsKey(part) && (isNewAndNear || routes.size() < HELD_MAX)) {
        Route.allSteps(part).forEach(step -> routes.add(route.then(step)));
      }
    }
    return found;
  }

  /**
   * Returns the routes through their containers to those closed views that a load disconnects, by
   * their holders. A load may fill the container, or a constructor or setter may create the view.
   */
  private Map<Route, Route> disconnected(
      List<Route> holders,
      IdentityHashMap<Object, Route> parts,
      Supplier<Object> instances,
      UnaryOperator<Object> reload) {
    List<Route> saved =
        parts.values().stream().sorted(Comparator.comparing(Route::toString)).toList();
    Object twin = instances.get();
    Map<Route, ClosedViews.Source> sources = views.sourcesOf(holders, saved, instances.get(), twin);
    Object loaded = sources.isEmpty() ? null : reload.apply(twin);
    Set<Route> kept =
        loaded == null
            ? Set.of()
            : views.sourcesOf(sources.keySet(), saved, loaded, reload.apply(twin)).keySet();
    Map<Route, Route> targets = new HashMap<>();
    sources.forEach(
        (holder, source) -> {
          Route container = source.container();
          // A setter may refuse the nulls of a new instance, which leaves only a prediction.
          boolean isKept =
              loaded == null
                  ? ClosedViews.survivesRefill(holder.read(twin))
                      && InPlace.isRefilled(container.read(twin), twin, container.steps().size())
                  : kept.contains(holder);
          if (!isKept) {
            targets.put(holder, container.then(source.step()));
          }
        });
    for (Route holder : holders) {
      if (!sources.containsKey(holder) && ClosedViews.isRangeOfNulls(holder.read(twin))) {
        saved.stream()
            .filter(container -> views.isUnchangeable(container.read(twin)))
            .findFirst()
            .ifPresent(container -> targets.put(holder, container.then(Route.unknownView())));
      }
    }
    return targets;
  }

  /** Returns null for a scalar, and for an object that belongs to all instances. */
  private static Object ownPart(Route route, Object owner, Object twin) {
    Object part = route.read(owner);
    return Route.isScalar(part) || part == route.read(twin) ? null : part;
  }

  /** Returns whether a route has reached an object before its end. */
  private static boolean passes(Route route, Object owner, Object part) {
    Object value = owner;
    for (Route.Step step : route.steps()) {
      if (value == part) {
        return true;
      }
      value = step.read().apply(value);
    }
    return false;
  }

  /** Returns a route to each saved object, if possible one that no handler can change. */
  private static IdentityHashMap<Object, Route> savedParts(
      Object owner, Object twin, int partsMax, int elementsMax, int stepsMax) {
    IdentityHashMap<Object, Route> parts = new IdentityHashMap<>();
    Deque<Route> fixed = new ArrayDeque<>(List.of(Route.EMPTY));
    Deque<Route> others = new ArrayDeque<>();
    while (!(fixed.isEmpty() && others.isEmpty()) && parts.size() < partsMax) {
      Route route = (fixed.isEmpty() ? others : fixed).remove();
      Object part = ownPart(route, owner, twin);
      if (part != null && parts.putIfAbsent(part, route) == null) {
        Route.views(part)
            .forEach(view -> parts.putIfAbsent(view.read().apply(part), route.then(view)));
        if (route.steps().size() < stepsMax && others.size() < SAVED_BY_SHORT_MAX) {
          Route.savedSteps(part, elementsMax).stream()
              .map(route::then)
              .forEach(next -> (next.isFixed() ? fixed : others).add(next));
        }
      }
    }
    return parts;
  }

  /** Returns null for a value that no state can hold. */
  private Long hashOf(Object value) {
    try {
      boolean isView = value != null && ClosedViews.isOne(value);
      return new Fingerprint(shapes, Mode.VALUES).of(isView ? ClosedViews.contentOf(value) : value);
    } catch (IllegalArgumentException unsupported) {
      return null;
    }
  }

  private List<Alias> of(Object object) {
    return byOwner.getOrDefault(object.getClass(), List.of());
  }

  /**
   * Connects the aliases of a loaded state.
   *
   * @param separated see {@link Marks#separated}
   */
  public <S> S connect(S state, List<String> separated) {
    if (!byOwner.isEmpty()) {
      Fingerprint walk = new Fingerprint(shapes, Mode.VALUES);
      walk.objects = new Connection(separated);
      walk.of(state);
    }
    return state;
  }

  /** Connects the aliases of the objects that it is given. */
  public final class Connection implements Consumer<Object> {
    private final Set<String> separated;
    private final Map<Alias, Set<Object>> lost = new LinkedHashMap<>();

    public Connection(List<String> separated) {
      this.separated = separated == null ? null : Set.copyOf(separated);
    }

    @Override
    public void accept(Object object) {
      for (Alias alias : of(object)) {
        Object held = alias.holder().read(object);
        Object target = alias.targetIn(object);
        boolean isWanted =
            alias.target().isFixed() || (separated != null && !separated.contains(alias.name()));
        if (held != null
            && target != null
            && held != target
            && !(isWanted && alias.holder().write(object, target))
            && !Objects.equals(hashOf(held), hashOf(target))) {
          lost.computeIfAbsent(alias, first -> Cycles.identitySet()).add(object);
        }
      }
    }

    /** Describes an alias that more objects lack than in the original; null if there is none. */
    public String lostSince(Survey original) {
      return lost.keySet().stream()
          .filter(
              each ->
                  lost.get(each).size() > original.differing.getOrDefault(each, Set.of()).size())
          .map(Alias::loss)
          .findFirst()
          .orElse(null);
    }
  }

  /** Finds the aliases that handlers have changed in the objects of a live state. */
  public final class Survey implements Consumer<Object> {
    /** The objects in which the two routes of an alias lead to different content. */
    private final Map<Alias, Set<Object>> differing = new HashMap<>();

    private final Set<String> separated = new TreeSet<>();
    private String loss;

    @Override
    public void accept(Object object) {
      for (Alias alias : of(object)) {
        Object held = alias.holder().read(object);
        Object target = alias.targetIn(object);
        if (held == null || held == target || isSameView(held, target)) {
          continue;
        }
        Long hash = hashOf(held);
        boolean differs = !Objects.equals(hash, hashOf(target));
        boolean isInitial = Objects.equals(hash, alias.initial());
        if (differs) {
          differing.computeIfAbsent(alias, first -> Cycles.identitySet()).add(object);
        }
        // A variable that has moved on to other content starts again at the loaded object.
        if (isInitial) {
          separated.add(alias.name());
        }
        boolean isLasting = alias.holder().isFixed() || isLastingView(alias, held);
        if (isLasting && (alias.target().isFixed() ? differs : !isInitial)) {
          loss = alias.loss();
        }
      }
    }

    /** Handlers move entries and the ranges of lists, but keep other views, final or not. */
    private static boolean isLastingView(Alias alias, Object held) {
      return !alias.target().identifies()
          && ClosedViews.isOne(held)
          && !(held instanceof Map.Entry || ClosedViews.isSubList(held));
    }

    /** Each {@code subList} is a new object. No handler can use one that is broken. */
    private static boolean isSameView(Object held, Object target) {
      if (!ClosedViews.isOne(held)) {
        return false;
      }
      List<?> content = ClosedViews.contentOf(held);
      return content == null || (held instanceof List && content.equals(target));
    }

    /**
     * Returns the names of the aliases that a load must leave as their initializers create them.
     *
     * @throws IOException if a load would change what a final one or a view shows
     */
    public List<String> separated() throws IOException {
      if (loss != null) {
        throw new IOException(loss);
      }
      return List.copyOf(separated);
    }
  }
}
