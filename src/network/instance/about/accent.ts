// An operator can choose any color. Each theme gets the nearest shade of it that is readable there.

/** The colors that replace `--accent`, `--on-accent` and `--accent-soft` in one theme. */
export interface Shades {
  /** Links, icons and the background of buttons. */
  readonly accent: string;
  /** Text on `accent`. */
  readonly onAccent: string;
  /** A tinted background for ordinary text and for `accent`. */
  readonly soft: string;
}

export function paletteOf(color: string): { readonly light: Shades; readonly dark: Shades } {
  return { light: shadesOf(color, themes.light), dark: shadesOf(color, themes.dark) };
}

export const isColor = (value: unknown): value is string => typeof value === 'string' && /^#[\da-f]{6}$/.test(value);

/** The light theme's accent on a site that has not chosen one. */
export const defaultAccent = '#0b666b';

/** These repeat `web/base/tokens.css`, and a test checks the result against that file. */
export const themes = {
  light: { background: '#fbf9f5', surface: '#ffffff', sunken: '#f2eee6', faintText: '#5a686e', extreme: '#000000', onAccent: '#ffffff' },
  dark: { background: '#0e161a', surface: '#152026', sunken: '#0a1013', faintText: '#9aabb1', extreme: '#ffffff', onAccent: '#0a1013' },
};

/** WCAG 2, level AA, for normal text. */
const contrastMin = 4.5;
const tint = 0.16;

function shadesOf(color: string, { background, surface, sunken, faintText, extreme, onAccent }: typeof themes.light): Shades {
  const onPage = moveUntilReadable(color, extreme, [background, surface, sunken, onAccent]);
  const soft = moveUntilReadable(mix(surface, onPage, tint), surface, [faintText]);
  return { accent: moveUntilReadable(onPage, extreme, [soft]), onAccent, soft };
}

/** Mixes as little of `target` into `color` as it takes to contrast with all `others`. */
function moveUntilReadable(color: string, target: string, others: readonly string[]): string {
  for (let percent = 0; percent < 100; percent += 1) {
    const mixed = mix(color, target, percent / 100);
    if (others.every((other) => contrastOf(mixed, other) >= contrastMin)) return mixed;
  }
  return target;
}

const channelsOf = (color: string): number[] => [...Buffer.from(color.slice(1), 'hex')];

function mix(color: string, other: string, share: number): string {
  const others = channelsOf(other);
  const mixed = channelsOf(color).map((channel, index) => Math.round(channel + share * (others[index]! - channel)));
  return `#${Buffer.from(mixed).toString('hex')}`;
}

function contrastOf(color: string, other: string): number {
  const ratio = (luminanceOf(color) + 0.05) / (luminanceOf(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

function luminanceOf(color: string): number {
  const [red, green, blue] = channelsOf(color).map((channel) => toLinear(channel / 255));
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

const toLinear = (value: number): number => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
