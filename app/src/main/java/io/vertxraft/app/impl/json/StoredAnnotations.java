package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.vertxraft.app.impl.types.StoredClass;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Overrides the annotations and settings with which a mapper omits a component of a stored class.
 * Applications add them for their HTTP responses, but a row must pass through a call completely.
 */
@SuppressWarnings("serial")
final class StoredAnnotations extends AnnotationIntrospectorPair {
  /** Also has the builder of each class that names one. */
  private final Map<Class<?>, StoredClass> classes;

  private StoredAnnotations(AnnotationIntrospector others, Map<Class<?>, StoredClass> classes) {
    super(others, nopInstance());
    this.classes = new HashMap<>(classes);
    classes.forEach(
        (type, stored) -> {
          JsonDeserialize declared = type.getAnnotation(JsonDeserialize.class);
          if (declared != null && declared.builder() != Void.class) {
            this.classes.put(declared.builder(), stored);
          }
        });
  }

  /** Changes a mapper that has not been used yet, and returns it. */
  static ObjectMapper addTo(ObjectMapper mapper, Map<Class<?>, StoredClass> classes) {
    classes.forEach(
        (type, stored) -> {
          MutableConfigOverride settings = mapper.configOverride(type);
          settings.setIgnorals(withoutComponents(settings.getIgnorals(), stored));
        });
    return mapper.setAnnotationIntrospectors(
        new StoredAnnotations(mapper.getSerializationConfig().getAnnotationIntrospector(), classes),
        new StoredAnnotations(
            mapper.getDeserializationConfig().getAnnotationIntrospector(), classes));
  }

  private static JsonIgnoreProperties.Value withoutComponents(
      JsonIgnoreProperties.Value ignored, StoredClass stored) {
    return ignored == null || stored == null
        ? ignored
        : ignored.withIgnored(
            ignored.getIgnored().stream()
                .filter(name -> !stored.has(name))
                .collect(Collectors.toSet()));
  }

  /** Returns whether something is the field, accessor or constructor parameter of a component. */
  private boolean isComponent(Annotated annotated) {
    StoredClass stored =
        annotated instanceof AnnotatedMember member && !(member instanceof AnnotatedConstructor)
            ? classes.get(member.getDeclaringClass())
            : null;
    if (stored == null) {
      return false;
    }
    // Kotlin appends "-hash" for a value class, and "$module" to an internal method.
    String name = annotated.getName();
    return annotated instanceof AnnotatedParameter
        || stored.components().names().contains(name)
        || (annotated instanceof AnnotatedMethod
            && stored.has(name.replaceAll("^(get|set|is|with)|[-$].*", "")));
  }

  @Override
  public boolean hasIgnoreMarker(AnnotatedMember member) {
    return !isComponent(member) && super.hasIgnoreMarker(member);
  }

  @Override
  public JsonProperty.Access findPropertyAccess(Annotated member) {
    return isComponent(member) ? null : super.findPropertyAccess(member);
  }

  @Override
  public JsonIgnoreProperties.Value findPropertyIgnoralByName(
      MapperConfig<?> config, Annotated annotated) {
    return withoutComponents(
        super.findPropertyIgnoralByName(config, annotated),
        annotated instanceof AnnotatedClass ? classes.get(annotated.getRawType()) : null);
  }

  /**
   * Makes a mapper of writes include unset components too, and returns it. An omitted one could not
   * be told from a component that the caller's class lacks.
   */
  static ObjectMapper writingUnset(ObjectMapper mapper, Map<Class<?>, StoredClass> classes) {
    StoredAnnotations stored = new StoredAnnotations(nopInstance(), classes);
    AnnotationIntrospector always =
        new NopAnnotationIntrospector() {
          @Override
          public JsonInclude.Value findPropertyInclusion(Annotated member) {
            return stored.isComponent(member)
                ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.ALWAYS)
                : JsonInclude.Value.empty();
          }
        };
    return classes.isEmpty()
        ? mapper
        : mapper.setConfig(
            mapper.getSerializationConfig().withInsertedAnnotationIntrospector(always));
  }
}
