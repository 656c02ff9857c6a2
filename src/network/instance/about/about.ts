import { isDeepStrictEqual } from 'node:util';
import { settlesWithin } from '../../../platform/clock.ts';
import type { Clock } from '../../../platform/clock.ts';
import { WrongExpectedVersion } from '../../../events/event-log.ts';
import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { noSiblings } from '../../../gateway/siblings.ts';
import type { Siblings } from '../../../gateway/siblings.ts';
import { siteStream } from './events.ts';
import type { Description } from './events.ts';

export interface About extends Description {
  /** How often the site has been described. */
  readonly version: number;
}

export interface AboutSite {
  /** At most a second old. It never fails: while the log does not answer, it is what was read last. */
  read(): Promise<About>;
  /** `seen`: the version that the operator has edited. False when somebody else was faster. @throws as `EventLog.append` does. */
  describe(description: Description, seen: number, by: UserId): Promise<boolean>;
}

export const undescribed: About = { name: 'Starling', description: '', rules: [], contact: '', privacy: '', language: 'en', version: 0 };

const freshMs = 1_000;
/** How long a page waits for the log. */
const patienceMs = 500;

/** Asks the log only when it is asked itself, and needs no read model. */
export function createAbout(ports: { readonly log: EventLog; readonly clock: Clock; readonly siblings?: Siblings }): AboutSite {
  const { log, clock, siblings = noSiblings } = ports;
  const tellAll = siblings.inEach('site described', remember);
  let known = undescribed;
  let askedAt = -Infinity;
  let asking: Promise<unknown> | undefined;

  async function learn(head: ExpectedVersion): Promise<void> {
    if (head === 'no-stream' || versionOf(head) <= known.version) return;
    const event = (await log.commitAt(head.position))?.events[0];
    if (event?.type !== 'SiteDescribed') return;
    const { name, description, rules, contact, privacy, language } = event;
    remember({ name, description, rules, contact, privacy, language, version: versionOf(head) });
  }

  function remember(about: About): void {
    if (about.version > known.version) known = about;
  }

  return {
    async read() {
      if (clock.monotonicMs() - askedAt >= freshMs) {
        askedAt = clock.monotonicMs();
        asking = settlesWithin(patienceMs, log.head(siteStream, { allowStale: true }).then(learn), clock);
      }
      await asking;
      return known;
    },

    async describe(description, seen, by) {
      const head = await log.head(siteStream);
      await learn(head);
      // So who repeats it after a lost answer gets a yes.
      if (isDeepStrictEqual(known, { ...description, version: versionOf(head) })) return true;
      if (versionOf(head) !== seen) return false;
      try {
        await log.append(siteStream, head, { time: clock.now(), events: [{ type: 'SiteDescribed', by, ...description }] });
      } catch (error) {
        if (!(error instanceof WrongExpectedVersion)) throw error;
        await learn(await log.head(siteStream));
        return false;
      }
      await tellAll({ ...description, version: seen + 1 });
      return true;
    },
  };
}

const versionOf = (head: ExpectedVersion): number => (head === 'no-stream' ? 0 : head.version + 1);
