package io.vertxraft.app.impl.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedWithParams;
import com.fasterxml.jackson.databind.introspect.AnnotationMap;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertxraft.app.Query;
import io.vertxraft.app.impl.json.JsonFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whether a query and its reply are immutable values that the standard JSON would only copy, so
 * that a caller and a handler may share them. That holds for scalars, and for enums and records of
 * such values that Jackson maps in its default way. It depends on the declared types, as JSON does.
 */
record PlainTypes(boolean query, boolean reply) {
  static final PlainTypes NONE = new PlainTypes(false, false);

  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Integer.class,
          Long.class,
          Double.class,
          BigDecimal.class,
          UUID.class,
          Instant.class,
          Duration.class,
          LocalDate.class);

  private static final ClassValue<PlainTypes> OF_QUERY =
      new ClassValue<>() {
        @Override
        protected PlainTypes computeValue(Class<?> query) {
          JavaType marker =
              TypeFactory.defaultInstance().constructType(query).findSuperType(Query.class);
          JavaType reply = marker.containedTypeOrUnknown(0);
          JavaType content =
              reply.hasRawClass(Optional.class) ? reply.containedTypeOrUnknown(0) : reply;
          return new PlainTypes(
              isPlain(query, new HashSet<>()), isPlain(content.getRawClass(), new HashSet<>()));
        }
      };

  static PlainTypes of(Class<?> query) {
    return OF_QUERY.get(query);
  }

  private static boolean isPlain(Class<?> type, Set<Class<?>> seen) {
    if (type.isPrimitive() || SCALARS.contains(type) || !seen.add(type)) {
      return true;
    } else if (type.isRecord()) {
      return hasDefaultMapping(type)
          && Arrays.stream(type.getRecordComponents())
              .allMatch(each -> isPlain(each.getType(), seen));
    }
    return type.isEnum() && hasDefaultMapping(type);
  }

  /** Jackson's view of a class includes what it takes from supertypes, bundles and parameters. */
  private static boolean hasDefaultMapping(Class<?> type) {
    AnnotatedClass view = JsonFormat.standard().introspect(type);
    List<AnnotatedMember> members = new ArrayList<>();
    view.fields().forEach(members::add);
    view.memberMethods().forEach(members::add);
    Stream.ofNullable(view.getDefaultConstructor()).forEach(members::add);
    for (List<? extends AnnotatedWithParams> creators :
        List.of(view.getConstructors(), view.getFactoryMethods())) {
      for (AnnotatedWithParams creator : creators) {
        members.add(creator);
        IntStream.range(0, creator.getParameterCount())
            .mapToObj(creator::getParameter)
            .forEach(members::add);
      }
    }
    return !view.hasAnnotations() && members.stream().allMatch(PlainTypes::isUnconfigured);
  }

  /** Newer JDKs deprecate a method of every enum. */
  private static boolean isUnconfigured(AnnotatedMember member) {
    AnnotationMap found = member.getAllAnnotations();
    return found == null || found.size() == (found.has(Deprecated.class) ? 1 : 0);
  }
}
