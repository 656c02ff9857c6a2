import type { EventLog } from '../../../events/event-log.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { CurrentSettings } from '../../model/current-settings.ts';
import type { AnyFollowedSetting } from '../../model/site-setting.ts';
import { daysUntilErased, scheduleFor, scheduleSetting } from '../erasure/schedule.ts';
import { aboutSetting, logoSetting, type About } from './settings.ts';

/** What the site says about itself, for code that runs both in gateways and in commands. */
export interface AboutSite {
  read(): Promise<About>;
  /** The image id of the site's logo, or null. */
  logoId(): Promise<string | null>;
  /** Null if the site has no erasure schedule. */
  erasedWithinDays(): Promise<number | null>;
}

/** With a gateway's `settings`, it never fails. Without them, every call reads the log. */
export function createAbout({ log, settings }: { readonly log: EventLog; readonly settings?: CurrentSettings }): AboutSite {
  const valueOf = <Value>(setting: AnyFollowedSetting<Value>): MaybePromise<Value> =>
    settings ? settings.current(setting) : setting.read(log).then(({ value }) => value);
  return {
    read: async () => valueOf(aboutSetting),
    logoId: async () => valueOf(logoSetting),
    erasedWithinDays: async () => daysUntilErased(scheduleFor(log, await valueOf(scheduleSetting))),
  };
}
