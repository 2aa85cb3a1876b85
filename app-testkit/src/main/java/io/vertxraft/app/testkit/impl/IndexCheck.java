package io.vertxraft.app.testkit.impl;

import io.vertxraft.app.impl.index.IndexColumn;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.IndexValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.types.Scalar;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the indexes that do not list the rows of an earlier release as a developer expects. It only
 * decides; the release check words the findings.
 */
public final class IndexCheck {
  /** The rules, each of which has a method below. */
  public enum Rule {
    CONSTRUCTOR_REPLACES_VALUES,
    NEW_COMPONENTS_OMIT_ROWS,
    LOSES_ROWS,
    MAY_LOSE_ROWS,
    HAS_DUPLICATES
  }

  /**
   * A rule that applies to an index.
   *
   * @param names the new components, or the earlier indexes whose rows are lost; otherwise empty
   */
  public record Finding(String index, Rule rule, List<String> names) {}

  private final ManagedState<?> state;
  private final List<RecordedIndex> earlier;

  /** The components that the earlier release lacks. */
  private final Set<TypePath> added;

  /** Those of them that are null in its rows, because they are not primitive. */
  private final Set<TypePath> addedNulls;

  /**
   * Creates a check of a state that has loaded the rows of an earlier release.
   *
   * @param earlierPaths those of that release's {@link Schema#kinds}
   * @param earlier its indexes; null if they are not recorded
   */
  public IndexCheck(ManagedState<?> state, Set<String> earlierPaths, List<RecordedIndex> earlier) {
    this.state = state;
    this.earlier = earlier;
    Map<String, String> kinds = state.schema().kinds();
    Set<TypePath> known = components(earlierPaths, path -> !path.isEmpty());
    this.added = components(kinds.keySet(), path -> true);
    added.removeAll(known);
    this.addedNulls = components(kinds.keySet(), path -> !Scalar.isPrimitive(kinds.get(path)));
    addedNulls.removeAll(known);
  }

  private static Set<TypePath> components(Set<String> paths, Predicate<String> isWanted) {
    return paths.stream()
        .filter(isWanted)
        .map(TypePath::parse)
        .map(TypePath::ofComponents)
        .collect(Collectors.toSet());
  }

  /** Returns the findings on all indexes. */
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (IndexTree tree : state.indexes()) {
      IndexDefinition index = tree.definition();
      List<String> omitting = newComponentsThatOmitRows(index);
      List<String> predecessors = earlier == null ? List.of() : predecessorsWithMoreRows(tree);
      if (constructorReplacesValues(tree)) {
        findings.add(new Finding(index.name(), Rule.CONSTRUCTOR_REPLACES_VALUES, List.of()));
      } else if (!omitting.isEmpty()) {
        findings.add(new Finding(index.name(), Rule.NEW_COMPONENTS_OMIT_ROWS, omitting));
      } else if (earlier == null && mayLoseRows(index)) {
        findings.add(new Finding(index.name(), Rule.MAY_LOSE_ROWS, List.of()));
      } else if (!predecessors.isEmpty()) {
        findings.add(new Finding(index.name(), Rule.LOSES_ROWS, predecessors));
      }
      // Example: a unique index by a new long, which is 0 in every row.
      if (tree.duplicates() > 0) {
        findings.add(new Finding(index.name(), Rule.HAS_DUPLICATES, List.of()));
      }
    }
    return findings;
  }

  /**
   * Example: the constructor turns a null {@code role} into {@code USER}. Handlers see that role,
   * but an index by {@code role} lacks the row.
   */
  @SuppressWarnings("ReferenceEquality") // an unchanged index is the same object
  private boolean constructorReplacesValues(IndexTree tree) {
    IndexDefinition index = tree.definition();
    ValueType type = state.container(state.schema().positionOf(index.map())).valueType();
    for (Map.Entry<byte[], byte[]> row : state.table(index.map()).rows()) {
      byte[] key = row.getKey();
      IndexValues stored = valuesOf(index, key, row.getValue());
      IndexValues seen = valuesOf(index, key, rewritten(type, row.getValue()));
      if (tree.with(key, stored, seen, false) != tree) {
        return true;
      }
    }
    return false;
  }

  private static byte[] rewritten(ValueType type, byte[] row) {
    try {
      return type.encode(type.decode(row));
    } catch (RuntimeException reportedAsUnreadable) {
      return row;
    }
  }

  /**
   * Example: an index by {@code owner} and a new {@code dueAt} lists no existing row of an owner.
   * An index by {@code dueAt} alone is correct, because no existing row is expected in it.
   */
  private List<String> newComponentsThatOmitRows(IndexDefinition index) {
    List<String> read = index.columns().stream().flatMap(IndexColumn::components).toList();
    boolean areAllNew = read.stream().allMatch(name -> added.contains(pathOf(index, name)));
    if (areAllNew || valuesOfRows(index).allMatch(IndexValues::isListed)) {
      return List.of();
    }
    return read.stream()
        .filter(name -> addedNulls.stream().anyMatch(pathOf(index, name)::isWithin))
        .toList();
  }

  /**
   * Example: an index by {@code customer} gains the optional {@code shippedAt}, and no longer lists
   * the unshipped orders.
   */
  private List<String> predecessorsWithMoreRows(IndexTree tree) {
    RecordedIndex index = RecordedIndex.of(tree);
    return earlier.stream()
        .filter(before -> !index.isOfExpiry() && !before.isOfExpiry())
        .filter(before -> succeeds(index, before) && !index.rows().containsAll(before.rows()))
        .map(RecordedIndex::name)
        .toList();
  }

  /** An index succeeds the one of its name. A new one succeeds a removed one that begins alike. */
  private boolean succeeds(RecordedIndex index, RecordedIndex before) {
    boolean isNew = earlier.stream().noneMatch(each -> each.name().equals(index.name()));
    boolean isRemoved =
        state.indexes().stream().noneMatch(each -> each.definition().name().equals(before.name()));
    return index.map().equals(before.map())
        && (index.name().equals(before.name())
            || (isNew && isRemoved && index.by().get(0).equals(before.by().get(0))));
  }

  /**
   * Example: an index by {@code customer} and {@code shippedAt} omits an order that has a customer,
   * and the record does not say whether the earlier release has listed it.
   */
  private boolean mayLoseRows(IndexDefinition index) {
    return valuesOfRows(index)
        .anyMatch(values -> !values.isListed() && !values.columns().get(0).isEmpty());
  }

  private static TypePath pathOf(IndexDefinition index, String component) {
    return TypePath.parse("." + index.map() + "." + component);
  }

  private Stream<IndexValues> valuesOfRows(IndexDefinition index) {
    return state.table(index.map()).rows().stream()
        .map(row -> valuesOf(index, row.getKey(), row.getValue()));
  }

  private IndexValues valuesOf(IndexDefinition index, byte[] key, byte[] row) {
    return index.valuesOf(key, state.table(index.map()).indexes().parse(row));
  }
}
