import { FollowedSetting } from '../../model/site-setting.ts';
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
