package io.vertxraft.tools.verification.bugs;

/**
 * One change of the product's source text.
 *
 * @param className class whose source file is changed, with its package
 * @param snippet text that occurs exactly once in the file
 * @param replacement what stands there instead
 */
public record SourceEdit(String className, String snippet, String replacement) {}
