import type { Config } from '../config/config.ts';
import { consumerJob } from './model/jobs/consume.ts';
import type { Job, JobServices, ProjectionNodeServices } from './model/jobs/job.ts';
import { features } from './registry.ts';
import { retentionJob } from './retention.ts';
import { unrecordedRowsJob } from './unrecorded-rows.ts';

const enabledFeatures = (config: Config) => features.filter(({ runsIf }) => runsIf?.(config) ?? true);

/** In the order of the features' names. A feature's consumers come before its jobs. */
export async function loadGatewayJobs(services: JobServices, config: Config): Promise<Job[]> {
  const all: Job[] = [unrecordedRowsJob(services)];
  for (const { consumers = [], jobs } of enabledFeatures(config)) {
    for (const consumer of consumers) all.push(consumerJob(consumer, await (await consumer.steps()).steps(services), services));
    if (jobs) all.push(...(await (await jobs()).jobs(services, config)));
  }
  return all;
}

export async function loadProjectionNodeJobs(services: ProjectionNodeServices, config: Config): Promise<Job[]> {
  const all: Job[] = [retentionJob(services)];
  for (const { projectionNodeJobs: jobs } of enabledFeatures(config)) if (jobs) all.push(...(await (await jobs()).jobs(services, config)));
  return all;
}
