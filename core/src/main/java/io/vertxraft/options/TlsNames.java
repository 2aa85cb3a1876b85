package io.vertxraft.options;

import io.vertx.core.json.JsonArray;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The JSON names of key and trust options, which are Vert.x interfaces without setters. */
public final class TlsNames {
  public static final String KEY_CERT = "keyCertOptions";
  public static final String TRUST = "trustOptions";
  public static final String TYPE = "type";

  /**
   * What the name of a store stands for.
   *
   * @param option {@link #KEY_CERT} or {@link #TRUST}
   * @param type the type that a Vert.x name implies, otherwise null
   */
  public record Store(String option, String type) {}

  /** The stores by name. */
  public static final NavigableMap<String, Store> STORES =
      Collections.unmodifiableNavigableMap(
          new TreeMap<>(
              Map.ofEntries(
                  Map.entry(KEY_CERT, new Store(KEY_CERT, null)),
                  Map.entry(TRUST, new Store(TRUST, null)),
                  Map.entry("pemKeyCertOptions", new Store(KEY_CERT, "pem")),
                  Map.entry("pemTrustOptions", new Store(TRUST, "pem")),
                  Map.entry("keyStoreOptions", new Store(KEY_CERT, "jks")),
                  Map.entry("trustStoreOptions", new Store(TRUST, "jks")),
                  Map.entry("pfxKeyCertOptions", new Store(KEY_CERT, "pfx")),
                  Map.entry("pfxTrustOptions", new Store(TRUST, "pfx")))));

  /** The properties of a store. */
  public static final List<String> FIELDS =
      List.of(
          TYPE,
          "certPaths",
          "certPath",
          "certValue",
          "certValues",
          "keyPath",
          "keyPaths",
          "keyValue",
          "keyValues",
          "path",
          "password",
          "value",
          "alias",
          "aliasPassword",
          "provider");

  private TlsNames() {}

  /** Returns the plural of a PEM property, so that {@code certPath} overrides {@code certPaths}. */
  static String canonical(String field) {
    return FIELDS.contains(field + "s") ? field + "s" : field;
  }

  /** Returns whether only a PEM store has this property. */
  static boolean isOfPem(String field) {
    return field.startsWith("cert") || field.startsWith("key");
  }

  /** Returns whether a store of this type reads a property. */
  static boolean reads(Store store, String type, String field) {
    if (field.equals(TYPE)) {
      return store.type() == null;
    }
    return type.equalsIgnoreCase("pem")
        ? field.startsWith("cert") || (isOfPem(field) && store.option().equals(KEY_CERT))
        : !isOfPem(field) && !field.equals("provider");
  }

  /**
   * Converts the value of a property.
   *
   * @param name the name as written; if it is a plural, text may list several values
   * @param path the canonical name
   */
  static Object value(String name, String path, Object value) {
    if (path.endsWith("." + TYPE)) {
      return value.toString().strip().toLowerCase(Locale.ROOT);
    }
    if (!path.endsWith("Paths") && !path.endsWith("Values")) {
      return value.toString();
    }
    if (value instanceof JsonArray) {
      return value;
    }
    String text = value.toString();
    boolean isPlural = OptionNames.plain(name).endsWith("s");
    return new JsonArray(
        isPlural ? Arrays.stream(text.split(",", -1)).map(String::strip).toList() : List.of(text));
  }
}
