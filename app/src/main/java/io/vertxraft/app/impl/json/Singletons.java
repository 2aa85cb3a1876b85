package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes a singleton, such as a Kotlin {@code object}, as its only instance. Jackson alone creates
 * another, which neither {@code ==} nor {@code when} recognizes.
 */
@SuppressWarnings("serial")
final class Singletons extends SimpleModule {
  Singletons() {
    super("vertx-raft-singletons");
  }

  @Override
  public void setupModule(SetupContext context) {
    // A modifier runs after Kotlin's Jackson module, which accepts only Jackson's own instantiator.
    context.addBeanDeserializerModifier(
        new BeanDeserializerModifier() {
          @Override
          public BeanDeserializerBuilder updateBuilder(
              DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            Object only = instanceOf(bean.getBeanClass());
            if (only == null) {
              return builder;
            }
            builder.setValueInstantiator(new Only(only));
            // The instance is in use, so decoding must not set the fields of its superclass.
            for (BeanPropertyDefinition property : bean.findProperties()) {
              builder.removeProperty(property.getFullName());
              builder.addIgnorable(property.getName());
            }
            return builder;
          }
        });
  }

  /**
   * Returns the constant of a class that has only private constructors and no fields, or null. A
   * Kotlin {@code object} may inherit final fields.
   */
  private static Object instanceOf(Class<?> type) {
    boolean isObject =
        KotlinData.isKotlin(type)
            && Arrays.stream(type.getDeclaredFields())
                .anyMatch(field -> field.getName().equals("INSTANCE"))
            && Arrays.stream(type.getDeclaredConstructors())
                .allMatch(constructor -> constructor.getParameterCount() == 0);
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      int allowed = isObject && each != type ? Modifier.STATIC | Modifier.FINAL : Modifier.STATIC;
      if (Arrays.stream(each.getDeclaredFields())
          .anyMatch(field -> (field.getModifiers() & allowed) == 0)) {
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
    return isClosed && constants.size() == 1 && !Fields.isOfJdk(type)
        ? Fields.valueOf(constants.get(0), type)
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
