package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.deser.std.StdValueInstantiator;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

/**
 * Creates Kotlin data classes through their primary constructor, without Kotlin's Jackson module.
 * Its parameters are those of {@code copy}, and belong to the first fields in their order.
 */
@SuppressWarnings("serial")
final class KotlinData extends NopAnnotationIntrospector {
  static boolean isKotlin(Class<?> type) {
    return Arrays.stream(type.getDeclaredAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
  }

  static boolean isDataClass(Class<?> type) {
    return isKotlin(type)
        && Arrays.stream(type.getDeclaredMethods()).anyMatch(each -> isNamed(each, "component1"));
  }

  /** The compiler appends "-hash" for a value class, and "$module" to an internal method. */
  private static boolean isNamed(Method method, String name) {
    return method.getName().split("[-$]", 2)[0].equals(name);
  }

  /** Returns the names of a primary constructor's parameters; null for anything else. */
  private static List<String> namesOf(Annotated member) {
    if (member instanceof AnnotatedConstructor range
        && range.getName().matches("kotlin\\.ranges\\.(Int|Long|Char)Range")) {
      return List.of("first", "last");
    }
    if (!(member instanceof AnnotatedConstructor annotated)
        || !isDataClass(annotated.getDeclaringClass())) {
      return null;
    }
    Class<?> type = annotated.getDeclaringClass();
    Class<?>[] parameters = annotated.getAnnotated().getParameterTypes();
    List<Field> fields =
        Arrays.stream(type.getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .limit(parameters.length)
            .toList();
    boolean isPrimary =
        Arrays.stream(type.getDeclaredMethods())
                .anyMatch(
                    method ->
                        isNamed(method, "copy")
                            && Arrays.equals(method.getParameterTypes(), parameters))
            && Arrays.equals(fields.stream().map(Field::getType).toArray(), parameters);
    // With defaults for all parameters it is created empty, and gets its initial values.
    boolean hasDefaults =
        Arrays.stream(type.getDeclaredConstructors())
            .anyMatch(each -> each.getParameterCount() == 0);
    return isPrimary && !hasDefaults ? fields.stream().map(Field::getName).toList() : null;
  }

  @Override
  public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated member) {
    // Kotlin's Jackson module would call the constructor of a sealed class, and write no subtype.
    if (member instanceof AnnotatedConstructor constructor
        && constructor.getDeclaringClass().isSealed()
        && isKotlin(constructor.getDeclaringClass())) {
      return JsonCreator.Mode.DISABLED;
    }
    return namesOf(member) == null ? null : JsonCreator.Mode.PROPERTIES;
  }

  @Override
  public String findImplicitPropertyName(AnnotatedMember member) {
    if (!(member instanceof AnnotatedParameter parameter)) {
      return null;
    }
    List<String> names = namesOf(parameter.getOwner());
    return names == null ? null : names.get(parameter.getIndex());
  }

  /**
   * Returns a module with which a data class gives its default values to the properties that the
   * JSON lacks. It is only for replies and events, because logged writes have been applied without
   * them.
   */
  @SuppressWarnings("serial")
  static SimpleModule defaults() {
    return new SimpleModule("vertx-raft-kotlin-defaults")
        .setDeserializerModifier(
            new BeanDeserializerModifier() {
              @Override
              public BeanDeserializerBuilder updateBuilder(
                  DeserializationConfig config,
                  BeanDescription bean,
                  BeanDeserializerBuilder builder) {
                applyDefaults(config, bean, builder);
                return builder;
              }
            });
  }

  private static void applyDefaults(
      DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
    ValueInstantiator standard = builder.getValueInstantiator();
    // Kotlin's Jackson module has an instantiator of its own, which applies them.
    if (standard.getClass() != StdValueInstantiator.class
        || namesOf(standard.getWithArgsCreator()) == null) {
      return;
    }
    // The compiler adds a constructor with bit masks of the absent arguments, and a marker.
    Class<?>[] parameters =
        ((AnnotatedConstructor) standard.getWithArgsCreator()).getAnnotated().getParameterTypes();
    int count = parameters.length;
    for (Constructor<?> each : bean.getBeanClass().getDeclaredConstructors()) {
      Class<?>[] types = each.getParameterTypes();
      if (types.length == count + (count + Integer.SIZE - 1) / Integer.SIZE + 1
          && Arrays.equals(types, 0, count, parameters, 0, count)
          && types[types.length - 1].getSimpleName().equals("DefaultConstructorMarker")
          && each.trySetAccessible()) {
        builder.setValueInstantiator(new Defaults(standard, each, alwaysWritten(config, bean)));
      }
    }
  }

  /** Any other property is absent because it was null or empty, which its default may not be. */
  private static List<String> alwaysWritten(DeserializationConfig config, BeanDescription bean) {
    JsonInclude.Value ofClass =
        bean.findPropertyInclusion(config.getDefaultPropertyInclusion(bean.getBeanClass()));
    return bean.findProperties().stream()
        .filter(
            property ->
                List.of(JsonInclude.Include.ALWAYS, JsonInclude.Include.USE_DEFAULTS)
                    .contains(ofClass.withOverrides(property.findInclusion()).getValueInclusion()))
        .map(BeanPropertyDefinition::getName)
        .toList();
  }

  private static final class Defaults extends ValueInstantiator.Delegating {
    private final Constructor<?> constructor;
    private final List<String> names;

    Defaults(ValueInstantiator standard, Constructor<?> constructor, List<String> names) {
      super(standard);
      this.constructor = constructor;
      this.names = names;
    }

    @Override
    public Object createFromObjectWith(
        DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer read)
        throws IOException {
      int[] masks = new int[constructor.getParameterCount() - properties.length - 1];
      for (int i = 0; i < properties.length; i++) {
        if (!read.hasParameter(properties[i]) && names.contains(properties[i].getName())) {
          masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
        }
      }
      if (Arrays.stream(masks).allMatch(mask -> mask == 0)) {
        return super.createFromObjectWith(context, properties, read);
      }
      Object[] all = Arrays.copyOf(read.getParameters(properties), constructor.getParameterCount());
      for (int i = 0; i < masks.length; i++) {
        all[properties.length + i] = masks[i];
      }
      try {
        return constructor.newInstance(all);
      } catch (ReflectiveOperationException e) {
        return context.handleInstantiationProblem(
            getValueClass(), null, e.getCause() == null ? e : e.getCause());
      }
    }
  }
}
