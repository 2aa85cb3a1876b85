package io.vertxraft.tools.verification.cli;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads and writes the plans of both simulators. */
final class PlanFiles {
  private PlanFiles() {}

  static void save(JsonObject plan, Path file, PrintStream out) throws IOException {
    try {
      Files.writeString(file, plan.encodePrettily() + System.lineSeparator());
    } catch (IOException e) {
      throw new IOException("cannot write the plan: " + e, e);
    }
    out.println("plan written to " + file);
  }

  static <P> P read(Path file, Function<JsonObject, P> decoder) throws IOException {
    try {
      return decoder.apply(new JsonObject(Files.readString(file)));
    } catch (IOException | DecodeException | ClassCastException e) {
      throw new IOException("cannot read the plan " + file + ": " + e, e);
    }
  }
}
