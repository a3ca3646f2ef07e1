package io.restante.web.admin;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The number of pruned tombstones. */
@Schema(name = "PruneResult")
public record PruneView(long pruned) {}
