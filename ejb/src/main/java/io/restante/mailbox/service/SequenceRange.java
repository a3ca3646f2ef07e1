package io.restante.mailbox.service;

/**
 * The range of sequences in which a mailbox has its pending envelopes.
 *
 * @param first no pending envelope has a lower sequence
 * @param end the sequence of the next envelope
 */
public record SequenceRange(long first, long end) {}
