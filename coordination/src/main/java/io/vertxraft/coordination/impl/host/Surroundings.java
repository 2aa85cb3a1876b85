package io.vertxraft.coordination.impl.host;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * The places where a process may have configuration.
 *
 * @param loaders the class loaders, in the order in which they are searched
 * @param directory the working directory
 */
public record Surroundings(
    Map<String, String> environment,
    Map<String, String> properties,
    List<ClassLoader> loaders,
    Path directory) {
  /** Returns those of the caller, whose context class loader may not see the application. */
  public static Surroundings current() {
    Properties system = System.getProperties();
    Map<String, String> properties = new HashMap<>();
    system.stringPropertyNames().forEach(key -> properties.put(key, system.getProperty(key, "")));
    Set<ClassLoader> loaders = new LinkedHashSet<>();
    loaders.add(Thread.currentThread().getContextClassLoader());
    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .forEach(frame -> loaders.add(frame.getDeclaringClass().getClassLoader()));
    loaders.add(ClassLoader.getSystemClassLoader());
    loaders.remove(null);
    return new Surroundings(System.getenv(), properties, List.copyOf(loaders), Path.of(""));
  }
}
