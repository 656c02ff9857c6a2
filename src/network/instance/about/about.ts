import type { EventLog } from '../../../events/event-log.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { CurrentSettings } from '../../model/settings/current-settings.ts';
import type { AnyFollowedSetting } from '../../model/settings/site-setting.ts';
import { daysUntilErased, scheduleFor, scheduleSetting } from '../erasure/schedule.ts';
import { aboutSetting, accentSetting, coverSetting, logoSetting, type About } from './settings.ts';

/** What the site says about itself, for code that runs both in gateways and in commands. */
export interface AboutSite {
  read(): Promise<About>;
  appearance(): Promise<Appearance>;
  /** Null if the site has no erasure schedule. */
  erasedWithinDays(): Promise<number | null>;
}

/** Each field is null until an operator chooses it. All of them are public, even on a members-only site. */
export interface Appearance {
  readonly logoId: string | null;
  readonly coverId: string | null;
  /** Such as `#0b666b`. It can be any color, so show only the variants from `paletteOf`. */
  readonly accentColor: string | null;
}

/** `root` is the site's URL. The icon is the logo on a square, and the wide logo has the shape of the uploaded file. */
export function imageUrlsOf({ logoId = null, coverId = null }: Partial<Appearance>, root: string) {
  return {
    iconUrl: logoId && `${root}/logo/${logoId}`,
    wideLogoUrl: logoId && `${root}/logo/${logoId}/original`,
    coverUrl: coverId && `${root}/cover/${coverId}`,
  };
}

/** With a gateway's `settings`, it never fails. Without them, every call reads the log. */
export function createAbout({ log, settings }: { readonly log: EventLog; readonly settings?: CurrentSettings }): AboutSite {
  const valueOf = <Value>(setting: AnyFollowedSetting<Value>): MaybePromise<Value> =>
    settings ? settings.current(setting) : setting.read(log).then(({ value }) => value);
  return {
    read: async () => valueOf(aboutSetting),
    appearance: async () => ({
      logoId: await valueOf(logoSetting),
      coverId: await valueOf(coverSetting),
      accentColor: await valueOf(accentSetting),
    }),
    erasedWithinDays: async () => daysUntilErased(scheduleFor(log, await valueOf(scheduleSetting))),
  };
}
