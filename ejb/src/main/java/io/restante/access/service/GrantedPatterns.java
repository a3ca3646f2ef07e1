package io.restante.access.service;

import io.restante.access.Caller;
import java.util.List;

/**
 * The patterns of the resources that a list shows a caller, such as {@code queues/orders.*}.
 *
 * @param administered the patterns of {@code admin} grants. Only these also cover the temporary
 *     queues and topics of other principals
 */
public record GrantedPatterns(Caller caller, List<String> all, List<String> administered) {}
