package io.vertxraft.compatibility;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes {@code api.txt}: the types and members of a baseline's jars that its manual shows. The
 * script {@code record} runs it with the release on the class path.
 *
 * <p>A type counts if the manual's code names it, or if it is in the signature of a member that
 * counts. A member of such a type counts if the code names it, or its option. So do all constants
 * of an enum, and all members of the types for which the manual refers to the Javadoc.
 */
public final class DocumentedApi {
  private static final Pattern CODE = Pattern.compile("```.*?```|`[^`]+`", Pattern.DOTALL);
  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final Pattern TYPE = Pattern.compile("io\\.vertxraft\\.[\\w.$]*\\w");

  /** A custom storage or transport, and a client of the key-value server, need these. */
  private static final Pattern WHOLE =
      Pattern.compile(
          "io\\.vertxraft\\.(spi\\.|protocol\\.|peer\\.MessageCodec"
              + "|examples\\.kv\\.(Condition|Kv(Codec|Command|Key|Query|Reply)))");

  private final Set<String> words = new HashSet<>();
  private final Map<String, Class<?>> types = new HashMap<>();
  private final Set<String> lines = new TreeSet<>();

  private DocumentedApi() {}

  /** Takes the checkout of a release, and its baseline. */
  public static void main(String[] arguments) throws Exception {
    DocumentedApi api = new DocumentedApi();
    Path baseline = Path.of(arguments[1]);
    api.readPage(Path.of(arguments[0], "README.md"));
    for (File page : new File(arguments[0], "docs/guide").listFiles((in, n) -> n.endsWith(".md"))) {
      api.readPage(page.toPath());
    }
    for (File jar : baseline.toFile().listFiles((in, name) -> name.endsWith(".jar"))) {
      api.readJar(jar);
    }
    api.types.values().stream().filter(api::isShown).forEach(api::add);
    Files.write(baseline.resolve("api.txt"), api.lines);
  }

  private void readPage(Path page) throws IOException {
    matches(CODE, Files.readString(page)).flatMap(code -> matches(WORD, code)).forEach(words::add);
  }

  private void readJar(File jar) throws Exception {
    try (ZipFile zip = new ZipFile(jar)) {
      for (String file : zip.stream().map(ZipEntry::getName).toList()) {
        // Clients in other languages generate their own classes from the .proto files.
        if (file.endsWith(".class") && !file.contains("-") && !file.contains("/proto/")) {
          String name = file.replace(".class", "").replace('/', '.');
          Class<?> type = Class.forName(name, false, getClass().getClassLoader());
          if (isVisible(type.getModifiers())) {
            types.put(name, type);
          }
        }
      }
    }
  }

  private boolean isShown(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isWhole(type)
        || (words.contains(type.getSimpleName()) && (outer == null || isShown(outer)));
  }

  private boolean isShown(Member member) {
    String property = member.getName().replaceFirst("^(get|set|is|rx)(?=[A-Z])", "");
    return words.contains(member.getName())
        || words.contains(Character.toLowerCase(property.charAt(0)) + property.substring(1))
        || isWhole(member.getDeclaringClass())
        || (member instanceof Constructor<?> && isShown(member.getDeclaringClass()))
        || (member instanceof Field field && field.isEnumConstant())
        // A lambda or an implementation need not name the method.
        || (Modifier.isAbstract(member.getModifiers())
            && member.getDeclaringClass().isAnnotationPresent(FunctionalInterface.class));
  }

  private void add(Class<?> type) {
    if (!lines.add(type.getName())) {
      return;
    }
    List<String> signatures = new ArrayList<>();
    signatures.add(String.valueOf(type.getGenericSuperclass()));
    Stream.of(type.getGenericInterfaces()).forEach(parent -> signatures.add(parent.getTypeName()));
    for (Method method : type.getDeclaredMethods()) {
      add(method, method.getName(), method.toGenericString(), signatures);
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      add(constructor, "new", constructor.toGenericString(), signatures);
    }
    for (Field field : type.getDeclaredFields()) {
      add(field, field.getName(), field.toGenericString(), signatures);
    }
    signatures.stream()
        .flatMap(signature -> matches(TYPE, signature))
        .filter(types::containsKey)
        .forEach(name -> add(types.get(name)));
  }

  private void add(Member member, String name, String signature, List<String> signatures) {
    if (isVisible(member.getModifiers()) && !member.isSynthetic() && isShown(member)) {
      lines.add(member.getDeclaringClass().getName() + "#" + name);
      signatures.add(signature);
    }
  }

  private static boolean isWhole(Class<?> type) {
    return WHOLE.matcher(type.getName()).lookingAt();
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }
}
