import type { Jobs } from '../../model/jobs/job.ts';
import { rewinds, type Rewind } from './setting.ts';

const isResumed = (all: readonly Rewind[]): boolean => all.every(({ resumedAt }) => resumedAt !== undefined);

export const jobs: Jobs = ({ settings, systemStreams }) => [
  {
    name: 'end of a rewind',
    // The lost period lasts for as long as the site can publish nothing.
    sends: true,
    firstMs: 0,
    intervalMs: 5_000,
    failure: 'could not record that the site has resumed; retrying',
    async run() {
      if (isResumed(settings.current(rewinds))) return;
      await rewinds.change(systemStreams, (all) => (isResumed(all) ? [] : [{ type: 'SiteResumed' }]));
    },
  },
];
