import { startLinkPreviews } from '../../network/content/link-previews/worker.ts';
import { ThreadWatchers } from '../../network/content/threads/watchers.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { type Wiring, internetFor } from './wiring.ts';

export function startContent(
  { ports, config, stack }: Wiring,
  { outbound, images }: Pick<JobServices, 'outbound' | 'images'>,
): Pick<JobServices, 'linkPreviews' | 'threadWatchers'> {
  const linkPreviews = startLinkPreviews(
    { ...ports, outbound, images },
    { internet: internetFor('previews', config), privateOrigins: config.previewOrigins },
    { internet: internetFor('previews', config), privateOrigins: config.federationOrigins },
  );
  stack.push('link previews', () => linkPreviews.close());
  return { linkPreviews, threadWatchers: new ThreadWatchers(ports) };
}
