package io.vertxraft.tools.benchmark.report;

import java.util.List;

/**
 * The content of a report.
 *
 * @param conditions descriptions of the machine and the settings
 * @param troubles descriptions of the failures
 */
public record Report(
    List<String> conditions, List<Sample> samples, List<Figure> figures, List<String> troubles) {}
