/** An hourly rate limit, for an established account and for a new account. */
export type Rate = readonly [usual: number, whileNew: number];

const defaults = {
  /** Posts, including replies and reposts. This allows one every twelve seconds. */
  posts: [300, 60],
  /** Users who are mentioned or replied to. */
  mentions: [600, 120],
  /** Posts addressed to one user who neither follows the author nor has written back within the hour. */
  unanswered: [30, 10],
  follows: [400, 100],
  /**
   * Direct messages. They also count as `unanswered` for each recipient who has not written in the conversation, and as `mentions` until
   * any recipient has.
   */
  messages: [1_200, 300],
  /** Images, including avatars and header images. Unless it is set explicitly, this limit rises with `posts`. */
  uploads: [1_200, 120],
  /** Profile changes. A bot may update its name every minute. */
  profile: [300, 150],
  /** All other commands, such as likes, because each one stays in the log forever. This allows one per second. */
  commands: [3_600, 1_200],
} satisfies Record<string, Rate>;
export type RateName = keyof typeof defaults;

export interface RateSettings {
  readonly perHour: Readonly<Record<RateName, Rate>>;
  /** How many days an account counts as new. */
  readonly newDays: number;
}

export const defaultRates: RateSettings = { perHour: defaults, newDays: 3 };

export const defaultRatesText = [
  ...Object.entries(defaults).map(([name, rate]) => `${name}=${rate.join('/')}`),
  `new-days=${defaultRates.newDays}`,
].join(',');

/** Parses `--rates`. Limits that are not listed keep their defaults. */
export function parseRates(text: string): RateSettings | 'off' {
  if (text === 'off') return 'off';
  const rates = { ...defaultRates, perHour: { ...defaultRates.perHour } };
  for (const part of text === 'on' ? [] : text.split(',').map((each) => each.trim())) {
    const [, name = '', usual, whileNew] = /^([a-z-]+)=(\d{1,5})(?:\/(\d{1,5}))?$/.exec(part) ?? [];
    if (name === 'new-days' && whileNew === undefined) rates.newDays = Number(usual);
    else if (isRateName(name)) {
      const lower = Number(whileNew ?? Math.min(Number(usual), defaults[name][1]));
      if (lower < 1 || lower > Number(usual))
        throw new Error(`"${part}": a rate limit must be at least 1, and the limit for new accounts cannot be the higher one`);
      rates.perHour[name] = [Number(usual), lower];
    } else throw new Error(`"${part}" is not a rate limit: use on, off, or any of ${defaultRatesText}`);
  }
  if (rates.perHour.uploads === defaults.uploads) rates.perHour.uploads = uploadsFor(rates.perHour.posts);
  return rates;
}

const isRateName = (name: string): name is RateName => Object.hasOwn(defaults, name);

/** An operator who allows more posts expects their images to be accepted too. */
function uploadsFor(posts: Rate): Rate {
  const scaled = (index: 0 | 1) => Math.round(defaults.uploads[index] * Math.max(1, posts[index] / defaults.posts[index]));
  return [scaled(0), scaled(1)];
}
