package io.restante.engine.pipeline;

import io.restante.platform.metrics.MeterFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The threads and other resources that a pipeline uses.
 *
 * @param threads creates the threads of the workers
 * @param executor sends the answers
 * @param lockWaits runs batches that wait for locks, one on each of its threads
 * @param meters has the metrics of the pipeline
 * @param lanes the lanes, which all pipelines of the node share
 */
public record PipelineResources(
    ThreadFactory threads,
    Executor executor,
    Executor lockWaits,
    MeterFactory meters,
    ResourceLanes lanes) {}
