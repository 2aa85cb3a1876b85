package io.vertxraft.peer.impl;

import static io.vertxraft.impl.options.TlsNames.KEY_CERT;
import static io.vertxraft.impl.options.TlsNames.TRUST;
import static io.vertxraft.impl.options.TlsNames.TYPE;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.OptionNames;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.options.TlsNames;
import io.vertxraft.impl.options.TlsNames.Store;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Normalizes the TLS settings in user-supplied options, including their Vert.x names. Options that
 * request TLS result in TLS or an error, never in plain text.
 */
final class TlsKeys {
  private static final String CERT_PATHS = "certPaths";

  private static final Map<String, Store> MEANINGS =
      TlsNames.STORES.keySet().stream()
          .collect(Collectors.toUnmodifiableMap(OptionNames::plain, TlsNames.STORES::get));

  private static final List<String> SWITCHES = List.of("ssl", "tls", "usessl", "usetls");

  private TlsKeys() {}

  /**
   * Returns the options with keys and certificates under their canonical names.
   *
   * @throws IllegalArgumentException naming the option that requests TLS and what is missing
   */
  static JsonObject read(JsonObject typed) {
    if (typed.fieldNames().stream()
        .noneMatch(
            key ->
                MEANINGS.containsKey(OptionNames.plain(key))
                    || SWITCHES.contains(OptionNames.plain(key)))) {
      return typed;
    }
    JsonObject read = new JsonObject();
    String switchedBy = null;
    boolean wanted = false;
    for (String key : typed.fieldNames()) {
      Object value = typed.getValue(key);
      Store meaning = MEANINGS.get(OptionNames.plain(key));
      if (SWITCHES.contains(OptionNames.plain(key))) {
        switchedBy = value == null ? switchedBy : key;
        wanted |= value != null && isWanted(key, value);
      } else if (meaning == null) {
        read.put(key, value);
      } else if (value != null) {
        if (read.containsKey(meaning.option())) {
          throw new IllegalArgumentException(
              format("%s is set twice, once as %s: remove one", meaning.option(), key));
        }
        read.put(meaning.option(), options(key, meaning, value));
      }
    }
    boolean encrypts = read.containsKey(KEY_CERT) || read.containsKey(TRUST);
    if (wanted && !encrypts) {
      throw new IllegalArgumentException(
          format("%s enables TLS, which needs keyCertOptions and trustOptions", switchedBy));
    }
    if (switchedBy != null && !wanted && encrypts) {
      Logs.of(TlsKeys.class)
          .log(
              System.Logger.Level.WARNING,
              "{0} is off, but there are keyCertOptions or trustOptions: connections use TLS",
              switchedBy);
    }
    return read;
  }

  private static boolean isWanted(String key, Object value) {
    if (value instanceof JsonObject || value instanceof JsonArray) {
      throw new IllegalArgumentException(
          format(
              "%s must be true or false: configure TLS with keyCertOptions and trustOptions", key));
    }
    return OptionText.bool(key, value.toString());
  }

  private static JsonObject options(String key, Store meaning, Object value) {
    if (!(value instanceof JsonObject object)) {
      throw new IllegalArgumentException(format("%s has to be an object", key));
    }
    JsonObject options = new JsonObject();
    for (String name : object.fieldNames()) {
      String field =
          TlsNames.FIELDS.stream()
              .filter(known -> OptionNames.plain(known).equals(OptionNames.plain(name)))
              .findFirst()
              .orElse(name);
      options.put(field, object.getValue(name));
    }
    if (options.getValue(TYPE) instanceof String type) {
      options.put(TYPE, type.strip().toLowerCase(Locale.ROOT));
    }
    if (meaning.type() != null) {
      options.put(TYPE, meaning.type());
    }
    return meaning.option().equals(TRUST) ? trust(key, options) : options;
  }

  /** Accepts a single certificate path in place of a list, and rejects missing certificates. */
  private static JsonObject trust(String key, JsonObject options) {
    if (!"pem".equals(options.getValue(TYPE))) {
      return options;
    }
    Object one = options.remove("certPath");
    if (!options.containsKey(CERT_PATHS) && one != null) {
      options.put(CERT_PATHS, one);
    }
    if (options.getValue(CERT_PATHS) instanceof String path) {
      options.put(CERT_PATHS, new JsonArray().add(path));
    }
    if (!options.containsKey(CERT_PATHS) && !options.containsKey("certValues")) {
      throw new IllegalArgumentException(
          format("%s lists no certificates, so no peer would be trusted: use certPaths", key));
    }
    return options;
  }
}
