import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { logoStream, siteStream, type Description } from './events.ts';

export interface About extends Description {
  /** Incremented on every edit. */
  readonly version: number;
}

export const defaultAbout: About = { name: 'Starling', description: '', rules: [], contact: '', privacy: '', language: 'en', version: 0 };

export const aboutSetting = new FollowedSetting({
  stream: siteStream,
  events: ['SiteDescribed'],
  initial: defaultAbout,
  untilLoaded: defaultAbout,
  evolve(about, events) {
    const { name, description, rules, contact, privacy, language } = events.at(-1)!;
    return { name, description, rules, contact, privacy, language, version: about.version + events.length };
  },
});

/** The image id of the site's logo. */
export const logoSetting = new FollowedSetting({
  stream: logoStream,
  events: ['SiteLogoChanged'],
  initial: null as string | null,
  untilLoaded: null,
  fromLast: ({ logo }) => logo?.id ?? null,
});

/** The image id of the site's cover picture. */
export const coverSetting = new FollowedSetting({
  stream: 'site-cover',
  events: ['SiteCoverChanged'],
  initial: null as string | null,
  untilLoaded: null,
  fromLast: ({ cover }) => cover?.id ?? null,
});

/** The accent color as the operator chose it. */
export const accentSetting = new FollowedSetting({
  stream: 'site-accent',
  events: ['SiteAccentChanged'],
  initial: null as string | null,
  untilLoaded: null,
  fromLast: ({ color }) => color,
});
