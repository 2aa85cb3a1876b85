package io.vertxraft.tools.benchmark.reads;

/** The embedded stores that are compared. None replicates or confirms leadership. */
enum Store {
  H2("H2 in memory"),
  SQLITE_FILE("SQLite, cached file"),
  SQLITE_MEMORY("SQLite in memory"),
  MAP("`ConcurrentHashMap`");

  final String title;

  Store(String title) {
    this.title = title;
  }
}
