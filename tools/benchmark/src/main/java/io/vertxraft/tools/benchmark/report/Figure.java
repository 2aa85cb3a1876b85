package io.vertxraft.tools.benchmark.report;

import java.util.List;

/**
 * A measurement other than a load, such as a duration, with one value per round.
 *
 * @param group the quantity and its unit
 * @param subject the library or operation measured
 */
public record Figure(String group, String subject, List<Double> values) {}
