package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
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

  /** The compiler appends a hash to the name of a method whose signature has a value class. */
  private static boolean isNamed(Method method, String name) {
    return method.getName().equals(name) || method.getName().startsWith(name + "-");
  }

  /** Returns the names of a primary constructor's parameters; null for anything else. */
  private static List<String> namesOf(Annotated member) {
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
}
