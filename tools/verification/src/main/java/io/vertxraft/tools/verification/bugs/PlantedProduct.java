package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.impl.text.Text.format;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.Optional;

/** The product with an injected bug, in its own class loader. */
public final class PlantedProduct {
  private final PlantedBug bug;
  private final ClassLoader loader;
  private final Class<?> entry;

  PlantedProduct(PlantedBug bug, ClassLoader loader) {
    this.bug = bug;
    this.loader = loader;
    try {
      this.entry = Class.forName(PlantedRun.class.getName(), true, loader);
    } catch (ClassNotFoundException e) {
      throw new PlantingException("the class path lacks " + PlantedRun.class.getName(), e);
    }
  }

  /** Returns the bug. */
  public PlantedBug bug() {
    return bug;
  }

  /** Loads the classes of the toolkit with the bug in them. */
  public ClassLoader loader() {
    return loader;
  }

  /**
   * Runs a seed with the bug's profile for {@code ms} of virtual time, and returns the finding, if
   * any. A duration of 0 is derived from the seed.
   */
  public Optional<Finding> simulate(long seed, long ms) {
    Class<?>[] types = {long.class, String.class, long.class};
    return call("simulate", types, seed, bug.profile().name(), ms);
  }

  /** Runs the bug's scenario and returns the finding, if any. */
  public Optional<Finding> playScenario() {
    return call("playScenario", new Class<?>[] {String.class}, bug.name());
  }

  private Optional<Finding> call(String method, Class<?>[] types, Object... arguments) {
    try {
      Map<?, ?> result = (Map<?, ?>) entry.getMethod(method, types).invoke(null, arguments);
      return PlantedRun.finding(result);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(
          format("the run with bug '%s' ended with an exception", bug.name()), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("PlantedRun has no public method " + method, e);
    }
  }
}
