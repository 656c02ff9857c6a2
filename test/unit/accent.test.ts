import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { paletteOf } from '../../src/network/instance/about/accent.ts';
import { seededRandom } from '../../src/platform/random.ts';

const tokens = readFileSync(new URL('../../web/base/tokens.css', import.meta.url), 'utf8');
const tokenOf = (name: string, theme: 'light' | 'dark') =>
  new RegExp(`--${name}: light-dark\\((?<light>#\\w+), (?<dark>#\\w+)\\)`).exec(tokens)!.groups![theme]!;

/** Written from WCAG 2, independently of the code under test. */
function contrast(...colors: [string, string]): number {
  const [darker, lighter] = colors
    .map((color) =>
      [0.2126, 0.7152, 0.0722].reduce((sum, weight, index) => {
        const value = Number.parseInt(color.slice(1 + 2 * index, 3 + 2 * index), 16) / 255;
        return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
      }, 0.05),
    )
    .toSorted((a, b) => a - b);
  return lighter! / darker!;
}

test.each(['light', 'dark'] as const)('any accent color meets WCAG AA in the %s theme', (theme) => {
  const random = seededRandom(1);
  const levels = ['00', '80', 'ff'];
  const corners = levels.flatMap((red) => levels.flatMap((green) => levels.map((blue) => `#${red}${green}${blue}`)));
  const colors = [...corners, ...Array.from({ length: 1_000 }, () => `#${Buffer.from(random.bytes(3)).toString('hex')}`)];
  const backgrounds = ['background', 'surface', 'sunken'].map((name) => tokenOf(name, theme));
  const texts = ['foreground', 'soft'].map((name) => tokenOf(name, theme));
  const unreadable = colors.filter((color) => {
    const { accent, onAccent, soft } = paletteOf(color)[theme];
    const ratios = [
      ...[...backgrounds, soft, onAccent].map((other) => contrast(accent, other)),
      ...texts.map((text) => contrast(text, soft)),
    ];
    return !ratios.every((ratio) => ratio >= 4.5);
  });
  expect(unreadable).toEqual([]);
});

test('a color is kept in the theme where it is readable', () => {
  expect(paletteOf('#8c2f4f').light.accent).toBe('#8c2f4f');
  expect(paletteOf('#ffd400').dark.accent).toBe('#ffd400');
});
