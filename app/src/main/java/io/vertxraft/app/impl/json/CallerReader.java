package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.BuilderBasedDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.types.StoredClass;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Reads a write to report where its JSON differs from this release's classes. Thread-safe. */
@SuppressWarnings("serial")
final class CallerReader {
  /**
   * The result of this thread's read. An attribute of the reader would not reach a nested read,
   * which an application's deserializer can start through the parser's codec.
   */
  private static final ThreadLocal<Differences> FOUND = new ThreadLocal<>();

  private final ObjectMapper mapper;

  /** Derives the reader from the mapper of writes, which is not modified. */
  CallerReader(ObjectMapper writes, Map<Class<?>, StoredClass> classes) {
    this.mapper =
        writes
            .copy()
            .clearProblemHandlers()
            .addHandler(new FurtherProperties(classes))
            .registerModules(
                new SimpleModule("vertx-raft-further")
                    .setDeserializerModifier(new RenamedProperties.ReportingUnknown()),
                new SimpleModule("vertx-raft-absent")
                    .setDeserializerModifier(new StoredRecords(classes)));
  }

  Differences read(JavaType type, Buffer json) throws IOException {
    Differences found = new Differences();
    FOUND.set(found);
    try {
      SurrogateReader.readValue(mapper.readerFor(type), json.getBytes());
    } finally {
      FOUND.remove();
    }
    return found;
  }

  private static final class FurtherProperties extends DeserializationProblemHandler {
    private final Map<Class<?>, StoredClass> classes;

    FurtherProperties(Map<Class<?>, StoredClass> classes) {
      this.classes = classes;
    }

    @Override
    public boolean handleUnknownProperty(
        DeserializationContext context,
        JsonParser in,
        JsonDeserializer<?> deserializer,
        Object owner,
        String name)
        throws IOException {
      Class<?> type = UnsetProperties.classOf(owner);
      StoredClass stored = classes.get(type);
      if (stored == null || !stored.discards(name)) {
        FOUND.get().addFurther(type, name);
      }
      UnsetProperties.skipValue(in);
      return true;
    }
  }

  private static final class StoredRecords extends BeanDeserializerModifier {
    private final Map<Class<?>, StoredClass> classes;

    StoredRecords(Map<Class<?>, StoredClass> classes) {
      this.classes = classes;
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
      // A builder's description does not name the class that it builds.
      if (!(standard instanceof BuilderBasedDeserializer
          || (standard instanceof BeanDeserializerBase
              && classes.containsKey(bean.getBeanClass())))) {
        return standard;
      }
      Map<String, String> components = new HashMap<>();
      for (BeanPropertyDefinition each : bean.findProperties()) {
        components.put(
            each.getName(), each.hasField() ? each.getField().getName() : each.getInternalName());
      }
      return new AbsentComponents(standard, components, classes);
    }
  }

  private static final class AbsentComponents extends DelegatingDeserializer {
    /** The names of the fields, by the names of their properties. */
    private final Map<String, String> components;

    private final Map<Class<?>, StoredClass> classes;

    AbsentComponents(
        JsonDeserializer<?> standard,
        Map<String, String> components,
        Map<Class<?>, StoredClass> classes) {
      super(standard);
      this.components = components;
      this.classes = classes;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new AbsentComponents(standard, components, classes);
    }

    /** The properties of an unwrapped record have no object of their own. */
    @Override
    @SuppressWarnings("unchecked") // as in the superclass
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
      return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      // After the name of a subtype, the parser is within the object.
      JsonToken token = in.hasToken(JsonToken.START_OBJECT) ? in.nextToken() : in.currentToken();
      if (token != JsonToken.FIELD_NAME && token != JsonToken.END_OBJECT) {
        return super.deserialize(in, context);
      }
      Map<String, String> absent = new HashMap<>(components);
      TokenBuffer copy = context.bufferForInputBuffering(in);
      copy.writeStartObject();
      for (; token == JsonToken.FIELD_NAME; token = in.nextToken()) {
        // The name may be an alias.
        SettableBeanProperty property =
            _delegatee instanceof BeanDeserializerBase bean
                ? bean.findProperty(in.currentName())
                : null;
        absent.remove(property == null ? in.currentName() : property.getName());
        copy.copyCurrentStructure(in);
      }
      copy.writeEndObject();
      Object record = super.deserialize(copy.asParserOnFirstToken(), context);
      StoredClass stored = record == null ? null : classes.get(record.getClass());
      if (stored != null) {
        absent.values().retainAll(stored.components().names());
        absent.values().forEach(component -> FOUND.get().addAbsent(record.getClass(), component));
      }
      return record;
    }
  }
}
