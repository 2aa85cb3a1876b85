package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.store.StoreMain;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * The programs of one release.
 *
 * @param server the key-value server
 * @param store a jar that runs {@link StoreMain} on the release's libraries
 */
record Release(Path server, Path store) {
  private static final String SERVER = "examples/kv/target/raft-kv.jar";

  /** These samples contain the application API and the cluster manager with their dependencies. */
  private static final List<String> LIBRARIES =
      List.of("examples/seats/target/raft-seats.jar", "examples/cluster/target/raft-cluster.jar");

  /** Returns the witness of a checkout, which earlier releases lack. */
  static Path witnessOf(Path checkout) {
    return checkout.resolve("server/target/raft-witness.jar");
  }

  /** Returns the jars that a checkout must contain. */
  static List<Path> jarsOf(Path checkout) {
    return Stream.concat(Stream.of(SERVER), LIBRARIES.stream()).map(checkout::resolve).toList();
  }

  /** Writes the jar {@code store}, which has no class of this program's own release. */
  static Release of(Path checkout, Path store) throws IOException, URISyntaxException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, StoreMain.class.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        String.join(
            " ", LIBRARIES.stream().map(jar -> checkout.resolve(jar).toUri().toString()).toList()));
    Path own = Path.of(Release.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String folder = StoreMain.class.getPackageName().replace('.', '/');
    try (FileSystem jar = Files.isDirectory(own) ? null : FileSystems.newFileSystem(own);
        Stream<Path> classes = Files.list(jar == null ? own.resolve(folder) : jar.getPath(folder));
        JarOutputStream out = new JarOutputStream(Files.newOutputStream(store), manifest)) {
      for (Path file : classes.toList()) {
        out.putNextEntry(new JarEntry(folder + "/" + file.getFileName()));
        Files.copy(file, out);
      }
    }
    return new Release(checkout.resolve(SERVER), store);
  }
}
