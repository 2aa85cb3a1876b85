package io.vertxraft.tools.verification.seeds;

import io.vertxraft.tools.verification.seeds.Subject.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The recorded seeds: a line per subject, with its name and its seeds in the order of replay. */
final class SeedFile {
  /** Spare seeds, which run only while a mark is missing, let the file outlast most changes. */
  private static final int SEEDS_PER_MARK = 3;

  private static final String HEADER =
      "# Seeds that reach the required coverage marks. Written by .ci/simulate --record.\n";

  private final Path path;
  private final Map<String, List<Long>> seeds = new LinkedHashMap<>();

  SeedFile(Path path) throws IOException {
    this.path = path;
    for (String line : Files.exists(path) ? Files.readAllLines(path) : List.<String>of()) {
      // Skips the header, and the markers of a merge conflict.
      if (line.matches("[a-z]+( \\d{1,18})+")) {
        List<String> words = List.of(line.split(" ", -1));
        seeds.put(words.get(0), words.stream().skip(1).map(Long::valueOf).toList());
      }
    }
  }

  List<Long> seedsOf(Subject subject) {
    return seeds.getOrDefault(subject.name(), List.of());
  }

  /** Replaces the seeds of a subject with a few of the given runs that reach the same marks. */
  void save(Subject subject, Map<Long, Outcome> runs) throws IOException {
    Map<Long, Outcome> unused = new TreeMap<>(runs);
    List<Long> chosen = new ArrayList<>();
    for (int i = 0; i < SEEDS_PER_MARK; i++) {
      Set<String> reached = new HashSet<>();
      for (Long seed; (seed = bestOf(unused, subject, reached)) != null; ) {
        reached.addAll(unused.remove(seed).marks());
        chosen.add(seed);
      }
    }
    seeds.put(subject.name(), chosen);
    StringBuilder text = new StringBuilder(HEADER);
    seeds.forEach(
        (name, list) -> {
          text.append(name);
          list.forEach(seed -> text.append(' ').append(seed));
          text.append('\n');
        });
    Files.writeString(path, text);
  }

  /**
   * Returns the seed that adds the most marks, the cheapest of equals, or null if none adds any.
   */
  private static Long bestOf(Map<Long, Outcome> runs, Subject subject, Set<String> reached) {
    List<String> missed = subject.missed().apply(reached);
    Long best = null;
    long most = 0;
    for (Map.Entry<Long, Outcome> run : runs.entrySet()) {
      long added = missed.stream().filter(run.getValue().marks()::contains).count();
      if (added > most
          || (best != null && added == most && run.getValue().events() < runs.get(best).events())) {
        best = run.getKey();
        most = added;
      }
    }
    return best;
  }
}
