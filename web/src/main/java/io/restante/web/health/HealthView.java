package io.restante.web.health;

import io.restante.node.health.HealthCheck;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The health of a node.
 *
 * @param status the worst status of all checks
 * @param version the version of Restante
 * @param commit the commit of the build, or null
 */
@Schema(name = "Health")
public record HealthView(
    HealthCheck.Status status, String version, String commit, List<HealthCheck> checks) {}
