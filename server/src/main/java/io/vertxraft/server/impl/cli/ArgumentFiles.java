package io.vertxraft.server.impl.cli;

import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.options.OptionText;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands argument files such as {@code @n1.args}. Whitespace separates words, quotes group them,
 * and {@code #} starts a comment.
 *
 * <p>The expansion of picocli would read {@code "D:\data"} as {@code D:data}, and so start the
 * member in an empty directory.
 */
public final class ArgumentFiles {
  private static final Pattern TOKEN =
      Pattern.compile(
          "#.*|(?<quote>[\"'])(?<quoted>(?:\\\\.|(?!\\k<quote>).)*+)\\k<quote>?"
              + "|(?<word>[^\\x00- \"'#]+)(?=(?<hash>#)|)");

  private static final Pattern FLAG = Pattern.compile("--[a-z0-9-]+=");

  /** Text with a single backslash before a name, or with one after a drive letter. */
  private static final Pattern WINDOWS_PATH =
      Pattern.compile("[A-Za-z]:\\\\(?!\\\\)|.*(?<!\\\\)\\\\[\\p{L}\\d]");

  private ArgumentFiles() {}

  /**
   * Expands the arguments. An argument that names no file is left unchanged.
   *
   * @throws IllegalArgumentException naming the file that cannot be read
   */
  public static String[] expand(String[] arguments, Consumer<String> warnings) {
    List<String> all = new ArrayList<>();
    for (String argument : arguments) {
      Path file = argument.startsWith("@") ? Path.of(argument.substring(1)) : null;
      if (file == null || !Files.isRegularFile(file)) {
        all.add(argument);
      } else {
        all.addAll(words(file, warnings));
      }
    }
    return all.toArray(String[]::new);
  }

  private static List<String> words(Path file, Consumer<String> warnings) {
    List<String> words = new ArrayList<>();
    try {
      String text = OptionText.ofFile("the argument file '" + file + "'", Files.readAllBytes(file));
      for (Matcher token = TOKEN.matcher(text); token.find(); ) {
        if (token.group("quote") != null) {
          words.add(unquote(file, token));
        } else if (token.group("word") != null) {
          words.add(token.group("word"));
          if (token.group("hash") != null) {
            warnings.accept(
                String.format(
                    Locale.ROOT,
                    "in '%s', the # after '%s' starts a comment: put a space before it, or quote the"
                        + " whole word",
                    file,
                    token.group("word")));
          }
        }
      }
      return words;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "cannot read the argument file '%s': %s", file, e), e);
    }
  }

  /** Backslashes are escapes, except in a Windows path whose backslashes are not doubled. */
  private static String unquote(Path file, Matcher token) throws IOException {
    StreamTokenizer escapes = new StreamTokenizer(new StringReader(token.group()));
    escapes.nextToken();
    String literal = token.group("quoted").replaceFirst("\\\\\"\\s*$", "\\\\");
    if (!WINDOWS_PATH.matcher(literal).lookingAt()) {
      return escapes.sval;
    }
    String where = String.format(Locale.ROOT, "a path in '%s'", file);
    Matcher flag = FLAG.matcher(literal);
    int from = flag.lookingAt() ? flag.end() : 0;
    return literal.substring(0, from)
        + ConfiguredPath.resolve(where, literal.substring(from), escapes.sval.substring(from));
  }
}
