package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

/**
 * Loads a singleton, such as a Kotlin {@code object}, as its only instance. Jackson alone creates
 * another, which neither {@code ==} nor {@code when} recognizes.
 */
@SuppressWarnings("serial")
final class Singletons extends SimpleModule {
  Singletons() {
    super("vertx-raft-singletons");
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addValueInstantiators(
        (config, bean, standard) -> {
          Object only = instanceOf(bean.getBeanClass());
          return only == null ? standard : new Only(only);
        });
  }

  /** Returns the constant of a class that has no state and only private constructors, or null. */
  private static Object instanceOf(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      if (!Arrays.stream(each.getDeclaredFields())
          .allMatch(field -> Modifier.isStatic(field.getModifiers()))) {
        return null;
      }
    }
    List<Field> constants =
        Arrays.stream(type.getDeclaredFields())
            .filter(field -> Modifier.isFinal(field.getModifiers()))
            .filter(field -> field.getType() == type)
            .toList();
    boolean isClosed =
        Arrays.stream(type.getDeclaredConstructors())
            .allMatch(constructor -> Modifier.isPrivate(constructor.getModifiers()));
    return isClosed && constants.size() == 1 && !Containers.isOfJdk(type)
        ? Initializers.valueOf(constants.get(0), type)
        : null;
  }

  private static final class Only extends ValueInstantiator.Base {
    private final Object instance;

    Only(Object instance) {
      super(instance.getClass());
      this.instance = instance;
    }

    @Override
    public boolean canCreateUsingDefault() {
      return true;
    }

    @Override
    public Object createUsingDefault(DeserializationContext context) {
      return instance;
    }
  }
}
