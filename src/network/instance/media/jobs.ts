import type { Jobs } from '../../model/jobs/job.ts';
import { rebuildUploadsJob } from './rebuild-uploads.ts';
import { sweeperJob } from './sweeper.ts';

export const jobs: Jobs = (services, config) => {
  const { storage } = services.images;
  return [sweeperJob(services, config), ...(storage ? [rebuildUploadsJob(services, storage.store)] : [])];
};
