package io.vertxraft.examples.kv;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A release that the build must stay compatible with, as recorded in {@code compatibility}. */
enum EarlierRelease {
  COMMIT_1DC2AD6,
  COMMIT_BAC874AE;

  /** Returns the JSON of every data class, with other values than the defaults. */
  JsonObject options() throws IOException {
    return json("options.json");
  }

  /** Returns the flags of a command. */
  List<String> flags(String command) throws IOException {
    return lines("flags.txt").stream()
        .filter(line -> line.startsWith(command + " "))
        .map(line -> line.substring(command.length() + 1))
        .toList();
  }

  /** Returns the names of the metrics that a group under load exported. */
  List<String> metrics() throws IOException {
    return lines("metrics.txt");
  }

  JsonObject json(String name) throws IOException {
    return new JsonObject(Files.readString(file(name)));
  }

  List<String> lines(String name) throws IOException {
    return Files.readAllLines(file(name));
  }

  Path file(String name) {
    String commit = name().substring("COMMIT_".length()).toLowerCase(Locale.ROOT);
    return Path.of("../../packaging/compatibility", commit, name);
  }
}
