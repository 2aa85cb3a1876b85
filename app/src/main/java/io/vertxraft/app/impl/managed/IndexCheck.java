package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the indexes that do not list the rows of an earlier release as a developer expects. */
public record IndexCheck(ManagedState<?> state) {
  /**
   * Returns a problem with its remedy for each such index, by the name of the index.
   *
   * @param earlierPaths those of the earlier release's {@link Schema#kinds}
   */
  public Map<String, String> problems(Set<String> earlierPaths) {
    Map<String, String> kinds = state.schema().kinds();
    Set<String> added = components(kinds.keySet().stream());
    added.removeAll(components(earlierPaths.stream()));
    Set<String> nulls =
        components(kinds.keySet().stream().filter(path -> !Scalar.isPrimitive(kinds.get(path))));
    nulls.retainAll(added);
    Map<String, String> problems = new LinkedHashMap<>();
    for (IndexTree index : state.indexes()) {
      String name = index.definition().name();
      String problem = problemOf(index, added, nulls);
      if (problem != null) {
        problems.put(name, format("the index %s %s, and accept this problem", name, problem));
      }
    }
    return problems;
  }

  /** Omits the steps into collections and subtypes, which {@code Index.by} does not name. */
  private static Set<String> components(Stream<String> paths) {
    return paths
        .map(path -> path.replaceAll("\\[\\*]|\\([^)]*\\)", ""))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns whether a path equals one of the others, or continues it. */
  private static boolean isWithin(String path, Set<String> others) {
    return others.stream().anyMatch(other -> (path + ".").startsWith(other + "."));
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged index is the same object
  private String problemOf(IndexTree tree, Set<String> added, Set<String> nulls) {
    IndexDefinition index = tree.definition();
    Table table = state.table(index.map());
    ValueType type = state.container(state.schema().positionOf(index.map())).valueType();
    boolean lacksRows = false;
    for (Map.Entry<byte[], byte[]> row : table.rows().entrySet()) {
      byte[] again = type.encode(type.decode(row.getValue()));
      List<List<List<Object>>> values =
          index.valuesOf(row.getKey(), table.indexes().parse(row.getValue()));
      List<List<List<Object>>> rewritten =
          index.valuesOf(row.getKey(), table.indexes().parse(again));
      if (tree.with(row.getKey(), values, rewritten, false) != tree) {
        return "has the stored values of existing rows, which a constructor replaces, for example"
            + " by a default: put those rows again in a backfill before you read the index";
      }
      lacksRows |= values.contains(List.of());
    }

    List<String> read = index.columns().stream().flatMap(IndexColumn::components).toList();
    String map = "." + index.map() + ".";
    List<String> unset = read.stream().filter(name -> isWithin(map + name, nulls)).toList();
    // Nobody expects existing rows in an index that has only new components.
    boolean isAllNew = read.stream().allMatch(name -> added.contains(map + name));
    if (lacksRows && !unset.isEmpty() && !isAllNew) {
      return format(
          "neither lists nor constrains the existing rows, in which its new components %s are"
              + " null: keep an index of the earlier components until a backfill has set them",
          unset);
    }
    return tree.duplicates() == 0
        ? null
        : "is unique, but existing rows have equal values, for which find fails: use a boxed type"
            + " for a new component, because 0 and false are indexed, or correct the rows";
  }
}
