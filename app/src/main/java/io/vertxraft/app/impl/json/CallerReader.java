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
import io.vertxraft.app.impl.managed.StoredClass;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Reads a write to report where its JSON differs from this release's classes. Thread-safe. */
@SuppressWarnings("serial")
final class CallerReader {
  /** Receives the differences. */
  interface Listener {
    /** Reports a record that may be of a stored class, with its absent fields by property name. */
    void absent(Object record, Map<String, String> components);

    /** Reports a property that a class lacks. */
    void further(Class<?> owner, String property);
  }

  private final ObjectMapper mapper;

  /** Derives the reader from the mapper of writes, which is not modified. */
  CallerReader(ObjectMapper writes, Map<Class<?>, StoredClass> classes) {
    this.mapper =
        writes
            .copy()
            .clearProblemHandlers()
            .addHandler(new FurtherProperties())
            .registerModules(
                new SimpleModule("vertx-raft-further")
                    .setDeserializerModifier(new RenamedProperties.ReportingUnknown()),
                new SimpleModule("vertx-raft-absent")
                    .setDeserializerModifier(new StoredRecords(classes)));
  }

  void read(JavaType type, byte[] json, Listener listener) throws IOException {
    SurrogateReader.readValue(mapper.readerFor(type).withAttribute(Listener.class, listener), json);
  }

  private static Listener listenerOf(DeserializationContext context) {
    return (Listener) context.getAttribute(Listener.class);
  }

  private static final class FurtherProperties extends DeserializationProblemHandler {
    @Override
    public boolean handleUnknownProperty(
        DeserializationContext context,
        JsonParser in,
        JsonDeserializer<?> deserializer,
        Object owner,
        String name)
        throws IOException {
      listenerOf(context).further(UnsetProperties.classOf(owner), name);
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
      return new AbsentComponents(standard, components);
    }
  }

  private static final class AbsentComponents extends DelegatingDeserializer {
    private final Map<String, String> components;

    AbsentComponents(JsonDeserializer<?> standard, Map<String, String> components) {
      super(standard);
      this.components = components;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new AbsentComponents(standard, components);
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
      if (record != null && !absent.isEmpty()) {
        listenerOf(context).absent(record, absent);
      }
      return record;
    }
  }
}
