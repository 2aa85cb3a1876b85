package io.vertxraft.app.impl.json.graph;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;

/** Reads the snapshots whose {@link Marks#hasNullKeys marks} say that a map has a null key. */
@SuppressWarnings("serial")
public final class NullKeys extends BeanDeserializerModifier {
  /** Stands for null in those snapshots, and for itself in all others. */
  static final String NAME = "\0null";

  /** Returns the module for a mapper that reads only such snapshots. */
  public static Module module() {
    return new SimpleModule("vertx-raft-null-keys").setDeserializerModifier(new NullKeys());
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer others) {
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String key, DeserializationContext context) throws IOException {
        return key.equals(NAME) ? null : others.deserializeKey(key, context);
      }
    };
  }
}
