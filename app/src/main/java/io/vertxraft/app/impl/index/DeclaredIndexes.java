package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Index;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.impl.types.Components;
import io.vertxraft.app.impl.types.Container;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The components of a state that are indexes. Immutable and thread-safe. */
public final class DeclaredIndexes {
  /** An index, with its position among those of its map. */
  public record Placed(IndexDefinition definition, int position) {
    /** Names the map and the first indexed component, as in "sessions by endsAt". */
    public String subject() {
      return definition.map() + " by " + definition.by().get(0);
    }
  }

  private final Map<String, Container> maps = new LinkedHashMap<>();
  private final Map<String, List<IndexDefinition>> byMap = new HashMap<>();
  private final Map<String, Placed> byName = new HashMap<>();
  private final List<Placed> expiries = new ArrayList<>();

  /**
   * Resolves the declarations.
   *
   * @throws IllegalArgumentException if one has a wrong name or type
   */
  public DeclaredIndexes(Components state, List<Container> containers, boolean isTransactional) {
    containers.stream()
        .filter(each -> each.keyType() != null)
        .forEach(each -> maps.put(each.name(), each));
    for (int i = 0; i < state.size(); i++) {
      if (isIndex(state, i)) {
        IndexDefinition index = resolve(state, i, isTransactional);
        byName.put(index.name(), place(index));
      }
      if (state.annotation(i, Expires.class) != null) {
        expiries.add(place(resolveExpiry(state, i, isTransactional)));
      }
    }
  }

  private Placed place(IndexDefinition index) {
    List<IndexDefinition> ofMap = byMap.computeIfAbsent(index.map(), map -> new ArrayList<>());
    ofMap.add(index);
    return new Placed(index, ofMap.size() - 1);
  }

  private IndexDefinition resolveExpiry(Components state, int component, boolean isTransactional) {
    String map = state.name(component);
    if (!isTransactional || !maps.containsKey(map)) {
      throw new IllegalArgumentException(
          format(
              "%s has @Expires, which applies only to a StateMap of a transactional model: remove"
                  + " the annotation",
              map));
    }
    String by = state.annotation(component, Expires.class).by();
    return IndexDefinition.ofExpiry(by, maps.get(map), state.type(component).containedType(1));
  }

  /** Returns the index of the deadlines of each map with {@link Expires}. */
  public List<Placed> expiries() {
    return expiries;
  }

  public static boolean isIndex(Components state, int component) {
    return state.type(component).hasRawClass(StateIndex.class)
        || state.annotation(component, Index.class) != null;
  }

  private IndexDefinition resolve(Components state, int component, boolean isTransactional) {
    String name = state.name(component);
    Index declared = state.annotation(component, Index.class);
    if (!isTransactional) {
      throw invalid(
          name,
          "needs a transactional model: use RaftModel.transactional, and give the model that you"
              + " pass to after a state without indexes");
    } else if (declared == null) {
      throw invalid(name, "is not declared: annotate it with @Index(of = map, by = component)");
    } else if (!maps.containsKey(declared.of())) {
      throw invalid(
          name,
          format(
              "is of '%s', which is no StateMap of %s: use one of %s",
              declared.of(), state, String.join(", ", maps.keySet())));
    }
    JavaType map = state.type(state.names().indexOf(declared.of()));
    JavaType own = state.type(component);
    if (!own.hasRawClass(StateIndex.class)
        || !own.getBindings().getTypeParameters().equals(map.getBindings().getTypeParameters())) {
      throw invalid(
          name,
          format(
              "is a %s: declare it as StateIndex<%s, %s>, like %s",
              own.toCanonical(),
              map.containedType(0).toCanonical(),
              map.containedType(1).toCanonical(),
              declared.of()));
    }
    return IndexDefinition.of(name, declared, maps.get(declared.of()), map.containedType(1));
  }

  private static IllegalArgumentException invalid(String name, String problem) {
    return new IllegalArgumentException(format("the index %s %s", name, problem));
  }

  /** Returns the indexes of a container that has no rows. */
  public TableIndexes emptyOf(Container container) {
    return TableIndexes.empty(byMap.getOrDefault(container.name(), List.of()));
  }

  /** Returns the index that a component of the state declares. */
  public Placed named(String component) {
    return byName.get(component);
  }
}
