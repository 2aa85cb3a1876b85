package io.vertxraft.tools.verification.bugs;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Redefines all classes of the toolkit, preferring the mutated ones, and delegates everything else
 * to the parent. Mutated and unchanged classes of one package can then work together, isolated from
 * the originals.
 */
final class PlantedLoader extends ClassLoader {
  private static final String TOOLKIT = "io.vertxraft.";

  static {
    registerAsParallelCapable();
  }

  private final Map<String, byte[]> mutated;

  /**
   * A loader in front of {@code parent}.
   *
   * @param mutated class files by binary name
   */
  PlantedLoader(Map<String, byte[]> mutated, ClassLoader parent) {
    super(parent);
    this.mutated = Map.copyOf(mutated);
    setDefaultAssertionStatus(PlantedLoader.class.desiredAssertionStatus());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(TOOLKIT)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded == null) {
        byte[] bytes = bytesOf(name);
        loaded = defineClass(name, bytes, 0, bytes.length);
      }
      return loaded;
    }
  }

  private byte[] bytesOf(String name) throws ClassNotFoundException {
    byte[] bytes = mutated.get(name);
    if (bytes != null) {
      return bytes;
    }
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
