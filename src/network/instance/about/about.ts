import { isDeepStrictEqual } from 'node:util';
import { settlesWithin, type Clock } from '../../../platform/clock.ts';
import { WrongExpectedVersion, type EventLog, type ExpectedVersion } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { noSiblings, type Siblings } from '../../../gateway/siblings.ts';
import { logoStream, siteStream, type Description } from './events.ts';
import { readLastEvent } from '../../model/system-stream.ts';
import { daysUntilErased, readSchedule } from '../erasure/schedule.ts';

export interface About extends Description {
  /** Incremented on every edit. */
  readonly version: number;
}

export interface AboutSite {
  /** Cached for one second. Never fails: while the log is unavailable, it returns the last known value. */
  read(): Promise<About>;
  /** The image id of the site's logo, or null. It is cached like `read`. */
  logoId(): Promise<string | null>;
  /**
   * Like `logoId`, but reads the log.
   * @throws {LogUnavailable}
   */
  reloadLogoId(): Promise<string | null>;
  /** Null if the site has no erasure schedule. It is cached like `read`. */
  erasedWithinDays(): Promise<number | null>;
  /**
   * `expectedVersion` is the version that the operator edited. Returns false after a concurrent edit.
   * @throws the errors of `EventLog.append`.
   */
  describe(description: Description, expectedVersion: number, by: UserId): Promise<boolean>;
}

export const defaultAbout: About = { name: 'Starling', description: '', rules: [], contact: '', privacy: '', language: 'en', version: 0 };

const cacheTtlMs = 1_000;
/** How long a request waits for the log before it uses the cached value. */
const readTimeoutMs = 500;

/** Reads the site description from the log on demand, without a read model. */
export function createAbout(ports: { readonly log: EventLog; readonly clock: Clock; readonly siblings?: Siblings }): AboutSite {
  const { log, clock, siblings = noSiblings } = ports;
  const broadcast = siblings.inEach('site described', updateCache);
  let cached = defaultAbout;
  let days: number | null = null;
  const refreshDescription = refreshWhenStale(clock, () => log.head(siteStream, { allowStale: true }).then(load));
  const refreshDays = refreshWhenStale(clock, async () => (days = daysUntilErased(await readSchedule(log))));

  let logo: { readonly id: string | null; readonly commit: number } = { id: null, commit: 0 };
  const refreshLogo = refreshWhenStale(clock, reloadLogoId);

  async function reloadLogoId(): Promise<string | null> {
    const { event } = await readLastEvent(log, logoStream, 'SiteLogoChanged');
    if (event && event.commit > logo.commit) logo = { id: event.logo?.id ?? null, commit: event.commit };
    return logo.id;
  }

  async function load(head: ExpectedVersion): Promise<void> {
    if (head === 'no-stream' || versionOf(head) <= cached.version) return;
    const event = (await log.commitAt(head.position))?.events[0];
    if (event?.type !== 'SiteDescribed') return;
    const { name, description, rules, contact, privacy, language } = event;
    updateCache({ name, description, rules, contact, privacy, language, version: versionOf(head) });
  }

  function updateCache(about: About): void {
    if (about.version > cached.version) cached = about;
  }

  return {
    async read() {
      await refreshDescription();
      return cached;
    },

    async logoId() {
      await refreshLogo();
      return logo.id;
    },

    reloadLogoId,

    async erasedWithinDays() {
      await refreshDays();
      return days;
    },

    async describe(description, expectedVersion, by) {
      const head = await log.head(siteStream);
      await load(head);
      // Makes a retry after a lost response succeed.
      if (isDeepStrictEqual(cached, { ...description, version: versionOf(head) })) return true;
      if (versionOf(head) !== expectedVersion) return false;
      try {
        await log.append(siteStream, head, { time: clock.now(), events: [{ type: 'SiteDescribed', by, ...description }] });
      } catch (error) {
        if (!(error instanceof WrongExpectedVersion)) throw error;
        await load(await log.head(siteStream));
        return false;
      }
      await broadcast({ ...description, version: expectedVersion + 1 });
      return true;
    },
  };
}

/** Returns a function that calls `refresh` at most once per `cacheTtlMs`, and never fails. */
function refreshWhenStale(clock: Clock, refresh: () => Promise<unknown>): () => Promise<unknown> | undefined {
  let refreshedAt = -Infinity;
  let refreshing: Promise<unknown> | undefined;
  return () => {
    if (clock.monotonicMs() - refreshedAt >= cacheTtlMs) {
      refreshedAt = clock.monotonicMs();
      refreshing = settlesWithin(readTimeoutMs, refresh(), clock);
    }
    return refreshing;
  };
}

const versionOf = (head: ExpectedVersion): number => (head === 'no-stream' ? 0 : head.version + 1);
