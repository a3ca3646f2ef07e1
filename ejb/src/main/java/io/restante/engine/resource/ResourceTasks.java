package io.restante.engine.resource;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;

/** The periodic task that evicts outdated entries from each {@link ResourceDirectory}. */
@ApplicationScoped
class ResourceTasks {
  @Produces
  MaintenanceTask refresh(@Any Instance<ResourceDirectory<?, ?>> directories) {
    return MaintenanceTask.at(
            "*/2",
            "refresh known resources",
            () -> directories.forEach(ResourceDirectory::forgetChanged))
        .urgent()
        .alsoInAPause();
  }
}
