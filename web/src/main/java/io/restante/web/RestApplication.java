package io.restante.web;

import io.restante.web.atomic.AtomicView;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.error.Problem;
import io.restante.web.topic.group.GroupRequest;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import org.eclipse.microprofile.openapi.annotations.Components;
import org.eclipse.microprofile.openapi.annotations.OpenAPIDefinition;
import org.eclipse.microprofile.openapi.annotations.enums.SecuritySchemeType;
import org.eclipse.microprofile.openapi.annotations.info.Info;
import org.eclipse.microprofile.openapi.annotations.info.License;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.eclipse.microprofile.openapi.annotations.security.SecurityScheme;
import org.eclipse.microprofile.openapi.annotations.servers.Server;

/**
 * The JAX-RS application at {@code /restante}. The API is in {@code /v1}, and the health routes are
 * in {@code /health}.
 */
@ApplicationPath("/")
@OpenAPIDefinition(
    info =
        @Info(
            title = "Restante",
            version = "1",
            description =
                "Durable messaging: mailboxes, queues, topics, records, schedules and sagas. Errors are RFC 9457 problem documents, and their `code` is one of a closed list. Every write except a receive accepts an `Idempotency-Key`.",
            license =
                @License(
                    name = "Apache 2.0",
                    url = "https://www.apache.org/licenses/LICENSE-2.0.txt")),
    servers = @Server(url = "/", description = "The server from which this document was read"),
    components =
        @Components(
            schemas = {
              @Schema(name = "RefusedMember", implementation = AtomicView.Member.class),
              @Schema(name = "GroupPlace", implementation = GroupRequest.Start.class)
            },
            responses =
                @APIResponse(
                    name = OpenApiRefusals.COMPONENT,
                    description = "The request was refused. `code` is the reason",
                    content =
                        @Content(
                            mediaType = Problem.MEDIA_TYPE,
                            schema = @Schema(implementation = Problem.class)))),
    security = @SecurityRequirement(name = "token"))
@SecurityScheme(
    securitySchemeName = "token",
    type = SecuritySchemeType.HTTP,
    scheme = "bearer",
    description =
        "A token of a principal. If an identity provider is configured, its JWTs are valid, too.")
public class RestApplication extends Application {}
