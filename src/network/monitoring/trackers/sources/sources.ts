import type { Clock } from '../../../../platform/clock.ts';
import type { EventLog } from '../../../../events/event-log.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import type { Source, SourceRef } from '../message.ts';
import { jetstream } from './jetstream.ts';
import { mastodon } from './mastodon.ts';
import { ndjsonFile } from './ndjson-file.ts';
import type { ExternalSource } from '../../../../config/addresses/sources.ts';
import { ownPosts } from './own-posts.ts';

/** The wait is repeated if a replay or an outage takes longer. */
const waitMs = 5_000;

/** Returns a lookup of the configured sources. Clients choose a source by name and can never supply a URL. */
export function createSources(
  external: readonly ExternalSource[],
  { log, clock, caughtUp }: { log: EventLog; clock: Clock; caughtUp: CaughtUp },
): (name: SourceRef) => Source | undefined {
  const own = ownPosts(log, async (position, signal) => {
    while (!signal.aborted && !(await caughtUp.waitFor(['network'], position, waitMs)));
  });
  const opened = new Map(external.map((source) => [`${source.type} ${source.name}`, openExternalSource(source, clock)]));
  return ({ type, name }) => (type === 'STARLING' ? (name === null ? own : undefined) : opened.get(`${type} ${name}`));
}

export function openExternalSource({ type, addresses }: ExternalSource, clock: Clock): Source {
  switch (type) {
    case 'BLUESKY_JETSTREAM':
      return jetstream(addresses, clock);
    case 'MASTODON_STREAMING':
      return mastodon(addresses[0]!, clock);
    case 'NDJSON_FILE':
      return ndjsonFile(addresses[0]!, clock);
  }
}
