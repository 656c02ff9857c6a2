import { throttledCommands } from '../../import/sending/throttled-commands.ts';
import { watchThrottle } from '../../meters/watch-throttle.ts';
import { createFirstChannels } from '../../network/content/channel-admissions/first-channels.ts';
import { startLinkPreviews } from '../../network/content/link-previews/worker.ts';
import { ThreadWatchers } from '../../network/content/threads/watchers.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { type Wiring, internetFor } from './wiring.ts';

export async function startContent(
  { engine, ports, config, stack }: Wiring,
  { outbound, images, systemStreams }: Pick<JobServices, 'outbound' | 'images' | 'systemStreams'>,
): Promise<Pick<JobServices, 'linkPreviews' | 'threadWatchers' | 'firstChannels' | 'backgroundCommands'>> {
  const linkPreviews = startLinkPreviews(
    { ...ports, outbound, images },
    { internet: internetFor('previews', config), privateOrigins: config.previewOrigins },
    { internet: internetFor('previews', config), privateOrigins: config.federationOrigins },
  );
  stack.push('link previews', () => linkPreviews.close());
  const throttle = await watchThrottle(ports);
  stack.push('throttle of background commands', () => throttle.stop());
  return {
    linkPreviews,
    threadWatchers: new ThreadWatchers(ports),
    firstChannels: createFirstChannels({ ...engine, systemStreams }),
    backgroundCommands: throttledCommands({ commands: engine.commands, clock: engine.clock, readSide: engine, throttle }),
  };
}
