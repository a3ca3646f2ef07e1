package io.restante.monitoring.dependent;

import io.restante.access.service.KeptGrants.KeptGrant;
import java.util.List;

/**
 * The settings that depend on a resource or a principal.
 *
 * @param grants the grants that stay after a deletion. Null for a principal, and unless the caller
 *     is an administrator
 * @param complete false if a limit has ended the search, so there may be more
 */
public record Dependents(List<Dependent> dependents, List<KeptGrant> grants, boolean complete) {}
