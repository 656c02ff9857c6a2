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
  /** Until somebody answers in a conversation, they count as `mentions` and `unanswered` too. */
  messages: [1_200, 300],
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
  return rates;
}

const isRateName = (name: string): name is RateName => Object.hasOwn(defaults, name);
