package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Corpus.STEPS_IN_SNAPSHOT;
import static io.vertxraft.compatibility.Corpus.STEPS_RECORDED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Records the {@link Corpus} with the release on the class path. The script {@code record-corpus}
 * runs it in an empty working directory.
 */
public final class CorpusRecorder {
  /** In an archive: the replies that the release gives when it resumes the script on that data. */
  static final String REPLIES = "replies.txt";

  /**
   * A handler of this model needs an {@code EnumSet}, whose class 9bddcff8 does not save. No
   * release can resume such a snapshot.
   */
  private static final String WITHOUT_SNAPSHOT = "AccessControl";

  private CorpusRecorder() {}

  /** Adds an archive for each model that the directory lacks, unless the release cannot run it. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    Vertx vertx = Vertx.vertx();
    for (String name : Corpus.NAMES) {
      Path archive = directory.resolve(name + ".zip");
      boolean onlyLog = name.equals(WITHOUT_SNAPSHOT) && directory.endsWith("9bddcff8/corpus");
      for (String content : onlyLog ? List.of("log") : List.of("snapshot", "log")) {
        try {
          if (!Files.exists(archive)) {
            Path root = Path.of(name, content);
            Files.write(archive, record(vertx, new Corpus(name), root, content.equals("snapshot")));
            System.out.println(name + ": recorded with a " + content);
          }
        } catch (RuntimeException | AssertionError e) {
          System.out.println(name + ": not recorded with a " + content + ": " + e.getMessage());
        }
      }
    }
    System.exit(0);
  }

  private static byte[] record(Vertx vertx, Corpus corpus, Path root, boolean withSnapshot)
      throws Exception {
    try (CorpusMember member = new CorpusMember(vertx, corpus.sample.model(), root.resolve("n1"))) {
      corpus.run(member.target(), 0, STEPS_IN_SNAPSHOT);
      if (withSnapshot) {
        member.snapshot();
      }
      corpus.run(member.target(), STEPS_IN_SNAPSHOT, STEPS_RECORDED);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      Cluster.zip(zip, root, "n1");
      zip.putNextEntry(new ZipEntry(REPLIES));
      try (CorpusMember member =
          new CorpusMember(vertx, corpus.sample.model(), root.resolve("n1"))) {
        zip.write(String.join("\n", corpus.resume(member.target())).getBytes(UTF_8));
      } catch (RuntimeException e) {
        // A later release may do better with the same data.
        zip.write(("the release fails after a restart: " + e.getMessage()).getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }
}
