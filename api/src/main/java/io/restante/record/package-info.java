/**
 * Records: JSON values by key, which applications share with remote workers. Begin with {@link
 * io.restante.record.Records}.
 */
package io.restante.record;
