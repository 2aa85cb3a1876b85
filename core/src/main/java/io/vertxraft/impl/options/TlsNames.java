package io.vertxraft.impl.options;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The JSON names of key and trust options, which are Vert.x interfaces without setters. */
public final class TlsNames {
  public static final String KEY_CERT = "keyCertOptions";
  public static final String TRUST = "trustOptions";
  public static final String TYPE = "type";
  private static final String PEM_BEGIN = "-----BEGIN ";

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

  /** Returns whether a property gives keys or certificates, and not just how to read them. */
  static boolean isContent(String field) {
    return isOfPem(field) || field.equals("path") || field.equals("value");
  }

  /** Returns the name of the values for that of PEM paths, and vice versa; otherwise null. */
  static String otherForm(String name) {
    if (name.endsWith("Paths")) {
      return name.replaceFirst("Paths$", "Values");
    }
    return name.endsWith("Values") ? name.replaceFirst("Values$", "Paths") : null;
  }

  /** Returns whether a store of this type reads a property. */
  static boolean reads(String store, String type, String field) {
    if (field.equals(TYPE)) {
      return true;
    }
    return type.equalsIgnoreCase("pem")
        ? field.startsWith("cert") || (isOfPem(field) && store.endsWith(KEY_CERT))
        : !isOfPem(field) && !field.equals("provider");
  }

  /**
   * Converts the value of a property.
   *
   * @param name the name as written; if it is a plural, text may list several values
   */
  static Object value(String name, OptionSchema.Known known, Object value) {
    String field = known.name();
    String text = value.toString();
    if (field.equals(TYPE)) {
      String implied = STORES.get(known.store()).type();
      return implied != null ? implied : text.strip().toLowerCase(Locale.ROOT);
    }
    if (!isOfPem(field)) {
      return field.equals("value") ? base64(name, text) : text;
    }
    Stream<String> parts = Stream.of(text);
    if (value instanceof JsonArray list) {
      parts = list.stream().map(String::valueOf);
    } else if (OptionNames.plain(name).endsWith("s") && !text.contains(PEM_BEGIN)) {
      parts = Arrays.stream(text.split(",", -1)).map(String::strip);
    }
    return new JsonArray(
        parts.map(one -> field.endsWith("Values") ? base64(name, one) : one).toList());
  }

  /** Returns PEM text, or Base64 in either alphabet, in the form that Vert.x reads. */
  private static String base64(String name, String text) {
    if (text.contains(PEM_BEGIN)) {
      return Base64.getUrlEncoder().encodeToString(text.getBytes(UTF_8));
    }
    if (!text.matches("[\\w\\s+/=-]*")) {
      throw new IllegalArgumentException(
          name
              + " is neither PEM text nor Base64: give the file's content, or use the option for its path");
    }
    return text.replaceAll("\\s", "").replace('+', '-').replace('/', '_');
  }
}
