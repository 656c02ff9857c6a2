// The generated avatar: a starling whose colors and shape are derived from the handle. The website uses this file too.

/** Color palettes: background, body and wing. */
const plumages = [
  ['#cfe6e4', '#14545c', '#0c3238'],
  ['#f7dcc0', '#7a3b2e', '#4a1f1a'],
  ['#e2dcf3', '#4b3b82', '#2a2150'],
  ['#dfeacb', '#44662f', '#253d1b'],
  ['#f6d5d8', '#8c2f4f', '#541a31'],
  ['#d3e2f5', '#28548c', '#173256'],
  ['#f8e6b5', '#8a6414', '#553c08'],
  ['#d8e3e6', '#3b4f58', '#1e2b31'],
  ['#f9d6bd', '#b4552b', '#6f2f14'],
  ['#cdebda', '#1d6b4f', '#0f4030'],
  ['#ead7ee', '#76398a', '#461e54'],
  ['#d0eaf3', '#1c6f8f', '#0e4358'],
] as const;

/** Background shapes. */
const scenes = [
  '',
  'M9 4.5a5 5 0 1 0 0 10 5 5 0 0 0 0-10',
  'M11.5 4.5a5.5 5.5 0 1 0 3.5 9.5 6.5 6.5 0 0 1-3.5-9.5',
  'M0 33 9 20l7 8 9-13 15 19v6H0z',
  'M0 5h40v4H0zM0 14h40v4H0zM0 23h40v4H0zM0 32h40v4H0z',
  'M3 15a3 3 0 0 1 3-3 4.5 4.5 0 0 1 8.5-1 3.5 3.5 0 0 1 1.5 7H6a3 3 0 0 1-3-3M27 6h7a2 2 0 0 0 0-4 3 3 0 0 0-5.5.5A2 2 0 0 0 27 6',
] as const;

const breasts = ['', '#fff4dc', '#e9a13b', '#d8553f', '#e58fb0', '#7fc4c9', '#b9d36a', '#a99be0'] as const;

const crests = [
  '',
  'M24.5 9.5C22 5.5 18.5 4 14.5 4.5 17 6.5 18 9 17.5 13z',
  'M27 9.3 25.5 3.5 22.5 9zM23.5 9.2 20 4.5 19 10.5zM20 10.5 15 7.5 16.5 13z',
  'M25.5 9.5C26 5.5 23.5 2.5 20 2.5c2 1.5 2.5 4 1.5 7.5z',
] as const;

export interface Plumage {
  readonly sky: string;
  readonly body: string;
  readonly wing: string;
  readonly beak: string;
  readonly speckles: string;
  /** `scene`, `breast` and `crest` may be empty. */
  readonly scene: string;
  readonly breast: string;
  readonly crest: string;
  readonly looksLeft: boolean;
}

/** SVG elements for a view box of 40 by 40. They contain only constants and numbers. */
export function drawBird(seed: number): string {
  const { sky, body, wing, speckles, looksLeft, beak, scene, breast, crest } = choosePlumage(seed);
  const path = (shape: string, fill: string) => (fill ? `<path d="${shape}" fill="${fill}"/>` : '');
  return [
    path('M0 0h40v40H0z', sky),
    looksLeft ? '<g transform="translate(40 0) scale(-1 1)">' : '<g>',
    `<path d="${scene}" fill="#fff" opacity=".5"/>`,
    path(crest, wing),
    path('M30.5 14.8 36.5 17.6 30 19.6z', beak),
    path('M2 38c3.5-4 6-8.5 8-13.5C12.8 16.5 17.5 9 24.5 9c5 0 8 3.6 8 8.3 0 5-1.5 9.2-4 12.7-2.5 3.5-5 6-6 10H2z', body),
    path('M32.2 20c-.5 4-1.8 7.3-3.7 10-2.5 3.5-5 6-6 10h-5c1.5-7 5-12 8.5-15.5C28 22.5 30 21 32.2 20z', breast),
    path('M0 40c5-3.5 8-9 10.5-14 2.6-5.2 7-7.2 11-5.7C20.5 30 14 37 8 40z', wing),
    '<circle cx="26.8" cy="15.5" r="1.5" fill="#fff"/><circle cx="27.2" cy="15.5" r=".8" fill="#111"/>',
    `<path d="${speckles}" stroke="#fff" stroke-width="1.3" stroke-linecap="round" opacity=".75"/></g>`,
  ].join('');
}

export const plumageOf = (handle: string): Plumage => choosePlumage(seedOf(handle));

/** An unsigned 32-bit hash (FNV-1a). */
export function seedOf(handle: string): number {
  let hash = 0x811c9dc5;
  for (const character of handle) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193);
  return hash >>> 0;
}

function choosePlumage(seed: number): Plumage {
  const next = seededRandom(seed);
  const [, body, wing] = plumages[next(plumages.length)]!;
  const [sky] = plumages[next(plumages.length)]!;
  const speckles = Array.from({ length: 7 }, (_, index) => `M${9 + index * 1.7 + next(20) / 10} ${34 - index * 1.9 - next(45) / 10}h.01`);
  const looksLeft = next(2) === 1;
  const beak = next(3) === 0 ? '#ffd166' : '#f5a83d';
  const [scene, breast, crest] = [scenes, breasts, crests].map((choice) => choice[next(choice.length)]!) as [string, string, string];
  return { sky, body, wing, speckles: speckles.join(''), looksLeft, beak, scene, breast, crest };
}

/** A random number generator (xorshift). */
function seededRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % below;
  };
}
