package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.testkit.impl.IndexCheck.Finding;
import io.vertxraft.app.testkit.impl.RecordedIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** Words what the release check reports on indexes. */
final class IndexTexts {
  private IndexTexts() {}

  /** Returns a problem with its remedy. */
  static String problem(Finding finding) {
    String problem =
        switch (finding.rule()) {
          case CONSTRUCTOR_REPLACES_VALUES ->
              "has the stored values of existing rows, which a constructor replaces, for example by"
                  + " a default: put those rows again in a backfill before you read the index, and"
                  + " accept this problem";
          case NEW_COMPONENTS_OMIT_ROWS ->
              format(
                  "neither lists nor constrains the existing rows, in which its new components %s"
                      + " are null: keep an index of the earlier components until a backfill has"
                      + " set them, and accept this problem",
                  finding.names());
          case LOSES_ROWS ->
              format(
                  "omits rows that the recorded release lists in %s, because one of its components"
                      + " is null or empty in them: declare includeNulls, keep that index and add this one under a new"
                      + " name, or first deploy a release that sets the component in every row",
                  String.join(" and ", finding.names()));
          case MAY_LOSE_ROWS ->
              "omits rows in which a later component is null or empty, and the check could not"
                  + " establish whether the recorded release lists them, because "
                  + TransactionalCheck.EARLIER_LIBRARY
                  + ", or accept this problem if the index is unchanged";
          case HAS_DUPLICATES ->
              "is unique, but existing rows have equal values, for which find fails: use a boxed"
                  + " type for a new component, because 0 and false are indexed, or correct the"
                  + " rows, and accept this problem";
        };
    return format("the index %s %s", finding.index(), problem);
  }

  /** Returns the differences between the definitions of two releases. */
  static List<String> changes(List<RecordedIndex> recorded, List<RecordedIndex> next) {
    Map<String, RecordedIndex> before = byName(recorded);
    Map<String, RecordedIndex> after = byName(next);
    TreeSet<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    List<String> changes = new ArrayList<>();
    for (String name : names) {
      RecordedIndex from = before.get(name);
      RecordedIndex to = after.get(name);
      if (from == null || to == null) {
        changes.add(format("the index %s is %s", name, from == null ? "new" : "removed"));
      } else if (!from.definition().equals(to.definition())) {
        changes.add(
            format("the index %s changes from %s to %s", name, from.definition(), to.definition()));
      }
      if (!Objects.equals(constraintOf(from), constraintOf(to))) {
        changes.add(
            format(
                "notice: only one release enforces the constraint of %s, so the other can store"
                    + " duplicates, for which find fails",
                name));
      }
    }
    return changes;
  }

  private static String constraintOf(RecordedIndex index) {
    return index != null && index.isUnique() ? index.definition() : null;
  }

  private static Map<String, RecordedIndex> byName(List<RecordedIndex> indexes) {
    Map<String, RecordedIndex> byName = new TreeMap<>();
    indexes.stream()
        .filter(index -> !index.isOfExpiry())
        .forEach(index -> byName.put(index.name(), index));
    return byName;
  }
}
