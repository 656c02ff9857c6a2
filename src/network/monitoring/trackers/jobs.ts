import type { Jobs, ProjectionNodeServices } from '../../model/jobs/job.ts';
import { createSources } from './sources/sources.ts';
import { startTrackerWorker } from './worker.ts';

export const jobs: Jobs<ProjectionNodeServices> = (services, config) => {
  const findSource = createSources(config.sources, services);
  function start(): () => Promise<void> {
    const worker = startTrackerWorker({ ...services, node: services.nodeId, findSource, retentionDays: config.keepDays });
    return () => worker.stop();
  }
  return [{ name: 'trackers', sends: false, start }];
};
