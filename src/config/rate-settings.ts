/** How often one account may do something within an hour, and how often a new one. */
export type Rate = readonly [usual: number, whileNew: number];

const defaults = {
  /** With answers and reposts: one every twelve seconds. */
  posts: [300, 60],
  /** People who are mentioned or answered. */
  mentions: [600, 120],
  /** Posts to one person who neither follows the writer nor has written back within the hour. */
  unanswered: [30, 10],
  follows: [400, 100],
  /** They also count as `unanswered` for each recipient who has not written in the conversation, and as `mentions` until anyone has. */
  messages: [1_200, 300],
  /** Pictures, including avatars and header images. Unless it is set, it rises with `posts`. */
  uploads: [1_200, 120],
  /** Profile changes. A bot may update its name every minute. */
  profile: [300, 150],
  /** All other commands, such as likes, because each one stays in the log for ever. This allows one per second. */
  commands: [3_600, 1_200],
} satisfies Record<string, Rate>;
export type RateName = keyof typeof defaults;

export interface RateSettings {
  readonly perHour: Readonly<Record<RateName, Rate>>;
  /** For so many days an account is new. */
  readonly newDays: number;
}

export const defaultRates: RateSettings = { perHour: defaults, newDays: 3 };

export const defaultRatesText = [
  ...Object.entries(defaults).map(([name, rate]) => `${name}=${rate.join('/')}`),
  `new-days=${defaultRates.newDays}`,
].join(',');

/** What is not named keeps its default. */
export function parseRates(text: string): RateSettings | 'off' {
  if (text === 'off') return 'off';
  const rates = { ...defaultRates, perHour: { ...defaultRates.perHour } };
  for (const part of text === 'on' ? [] : text.split(',').map((each) => each.trim())) {
    const [, name = '', usual, whileNew] = /^([a-z-]+)=(\d{1,5})(?:\/(\d{1,5}))?$/.exec(part) ?? [];
    if (name === 'new-days' && whileNew === undefined) rates.newDays = Number(usual);
    else if (isRateName(name)) {
      const lower = Number(whileNew ?? Math.min(Number(usual), defaults[name][1]));
      if (lower < 1 || lower > Number(usual)) throw new Error(`"${part}": a rate is at least 1, and that of new accounts is the lower one`);
      rates.perHour[name] = [Number(usual), lower];
    } else throw new Error(`"${part}" is no rate: write on, off, or some of ${defaultRatesText}`);
  }
  if (rates.perHour.uploads === defaults.uploads) rates.perHour.uploads = uploadsFor(rates.perHour.posts);
  return rates;
}

const isRateName = (name: string): name is RateName => Object.hasOwn(defaults, name);

/** An operator who allows more posts expects their pictures to be accepted too. */
function uploadsFor(posts: Rate): Rate {
  const scaled = (index: 0 | 1) => Math.round(defaults.uploads[index] * Math.max(1, posts[index] / defaults.posts[index]));
  return [scaled(0), scaled(1)];
}
