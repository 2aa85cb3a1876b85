package io.vertxraft.console.impl.cluster;

import io.vertxraft.RaftStatus;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** Formats a frame for a terminal: headline, one line per member, and findings. */
final class FrameText {
  private static final List<String> HEADER =
      List.of(
          "MEMBER",
          "ROLE",
          "STATE",
          "TERM",
          "COMMIT",
          "APPLIED",
          "DURABLE",
          "LAST",
          "FIRST",
          "SNAPSHOT",
          "AGE");
  private static final int TEXT_COLUMNS = 3;
  private static final int FIGURES = 7;

  private FrameText() {}

  static String of(Overview overview, String nextStep) {
    Explanation explanation = overview.explanation();
    StringBuilder text = new StringBuilder(Words.plain(explanation.headline())).append('\n');
    if (nextStep != null) {
      text.append("Next step: ").append(Words.plain(nextStep)).append('\n');
    }
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    overview.verdict().members().forEach(member -> rows.add(row(overview, member)));
    table(text.append('\n'), rows);
    text.append('\n');
    explanation.disagreements().forEach(sentence -> finding(text, sentence));
    explanation.sentences().forEach(sentence -> finding(text, sentence));
    overview.notices().forEach(sentence -> finding(text, sentence));
    text.append("\nseen from ").append(Words.plain(overview.view().seenFrom())).append('\n');
    return Words.withShortIds(
        text.toString(), overview.verdict().members().stream().map(MemberVerdict::nodeId).toList());
  }

  private static List<String> row(Overview overview, MemberVerdict member) {
    String role = overview.role(member);
    List<String> row = new ArrayList<>();
    row.add(Words.shortId(member.nodeId()));
    row.add(role == null ? "-" : role);
    row.add(Conditions.label(member).toLowerCase(Locale.ROOT));
    row.addAll(
        overview.current(member).map(FrameText::figures).orElse(Collections.nCopies(FIGURES, "-")));
    row.add(
        overview
            .view()
            .member(member.nodeId())
            .map(report -> Words.duration(report.ageMs()))
            .orElse("-"));
    return row;
  }

  private static List<String> figures(RaftStatus status) {
    return LongStream.of(
            status.getTerm(),
            status.getCommitIndex(),
            status.getAppliedIndex(),
            status.getDurableIndex(),
            status.getLastIndex(),
            status.getFirstIndex(),
            status.getSnapshots().getLastIndex())
        .mapToObj(Long::toString)
        .toList();
  }

  private static void table(StringBuilder text, List<List<String>> rows) {
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        int column = i;
        int width = rows.stream().mapToInt(other -> other.get(column).length()).max().orElse(0);
        String padding = " ".repeat(width - row.get(i).length());
        text.append(i == 0 ? "" : "  ")
            .append(i < TEXT_COLUMNS ? row.get(i) + padding : padding + row.get(i));
      }
      text.append('\n');
    }
  }

  private static void finding(StringBuilder text, Sentence sentence) {
    text.append(String.format(Locale.ROOT, "%-8s  ", sentence.severity()))
        .append(Words.plain(sentence.text()))
        .append('\n');
    for (Sentence.Evidence evidence : sentence.evidence()) {
      text.append("          ")
          .append(Words.plain(evidence.source()))
          .append(", ")
          .append(Words.duration(evidence.ageMs()))
          .append(" ago: ")
          .append(Words.plain(evidence.fact()))
          .append('\n');
    }
  }
}
