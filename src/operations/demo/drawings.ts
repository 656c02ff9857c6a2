import { seededRandom } from '../../platform/random.ts';

// The demo's pictures are drawn here as SVG, so that it ships no binary files and downloads none.

const [width, height] = [1_200, 675];

const svg = (...shapes: string[]) => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">${shapes.join('')}</svg>`;
const path = (shape: string, fill: string, opacity = 1) => `<path d="${shape}" fill="${fill}" opacity="${opacity}"/>`;
const line = (shape: string, color: string, thickness: number) =>
  `<path d="${shape}" fill="none" stroke="${color}" stroke-width="${thickness}" stroke-linecap="round"/>`;
const disc = (x: number, y: number, radius: number, fill: string) => `<circle cx="${x}" cy="${y}" r="${radius}" fill="${fill}"/>`;
const moved = (x: number, y: number, scale: number, ...shapes: string[]) =>
  `<g transform="translate(${x} ${y}) scale(${scale})">${shapes.join('')}</g>`;

/** Calls `draw` with a source of numbers from 0 to 1 that is the same on every start. */
function repeated(count: number, draw: (index: number, chance: () => number) => string): string {
  const random = seededRandom(count);
  return Array.from({ length: count }, (_, index) => draw(index, () => random.float())).join('');
}

/** A gradient from `top` to the bottom of the picture. */
function band(top: number, ...colors: string[]): string {
  const stops = colors.map((color, index) => `<stop offset="${index / (colors.length - 1)}" stop-color="${color}"/>`);
  const gradient = `<linearGradient id="band${top}" x2="0" y2="1">${stops.join('')}</linearGradient>`;
  return gradient + path(`M0 ${top}H${width}V${height}H0z`, `url(#band${top})`);
}

function sea(top: number, far: string, near: string): string {
  const ripples = repeated(70, (_, chance) => `M${chance() * width} ${top + 8 + chance() * (height - top)}h${20 + chance() * 60}`);
  return band(top, far, near) + line(ripples, '#ffffff40', 3);
}

const duskScene = [
  band(0, '#14323d', '#2d6071', '#84899a', '#e5a283', '#fadba8', '#fadba8'),
  disc(860, 520, 60, '#fff1cf'),
  sea(530, '#d99c82', '#23485a'),
  path('M0 505h470v12H0zM60 505v-42l50-30 50 30v42z', '#14262d'),
  line(
    repeated(10, (index) => `M${15 + index * 49} 515v48`),
    '#14262d',
    7,
  ),
];

const flock = repeated(2_600, (_, chance) => {
  const along = chance();
  const spread = (chance() + chance() - 1) * (12 + 95 * Math.sin(along * Math.PI) * Math.abs(Math.cos(along * 4.4)));
  const [x, y] = [220 + along * 760 + spread * 0.7 + chance() * 30, 270 + Math.sin(along * 6.5) * 85 + spread];
  return `M${x.toFixed(1)} ${y.toFixed(1)}l2.5 1.6 2.5-2`;
});

const boat = (hull: string) => path('M-90 0H100L65 42H-65z', hull) + path('M0-10V-190L85-10zM-10-10V-150L-75-10z', '#fffaf0');

function house(index: number, chance: () => number): string {
  const [x, tall] = [index * 100, 110 + chance() * 90];
  const wall = ['#d8553f', '#f5c15d', '#f6ead6', '#3f8f8b', '#e58f7b'][index % 5]!;
  const windows = [22, 58].map((left) => `M${x + left} ${415 - tall}h18v28h-18zM${x + left} 355h18v28h-18z`);
  return (
    path(`M${x} 400v-${tall}h98V400z`, wall) + path(`M${x - 3} ${400 - tall}l52-55 52 55z`, '#3b4f58') + path(windows.join(''), '#27414c')
  );
}

function cinnamonRoll(index: number): string {
  const spiral = 'M0 0a10 10 0 0 1 20 0 22 22 0 0 1-44 0 35 35 0 0 1 70 0 48 48 0 0 1-96 0 60 60 0 0 1 112-30';
  const sugar = repeated(14 + index, (_, chance) => disc(chance() * 110 - 55, chance() * 110 - 55, 3, '#fffaf0'));
  const [x, y] = [285 + (index % 4) * 210, 232 + Math.floor(index / 4) * 210];
  return moved(
    x,
    y,
    1.15,
    disc(4, 6, 84, '#00000040'),
    disc(0, 0, 84, '#c9823c'),
    disc(0, 0, 76, '#e5ab5f'),
    line(spiral, '#7a3b1e', 8),
    sugar,
  );
}

export const drawings = {
  murmuration: svg(...duskScene, line(flock, '#101d24', 1.6)),

  /** The background and the moving layer of the video. */
  dusk: svg(...duskScene),
  flock: svg(line(flock, '#101d24', 2.2)),

  harbour: svg(
    band(0, '#8cc7e0', '#f4f1e4', '#f4f1e4'),
    disc(1_040, 85, 46, '#fff6d6'),
    repeated(12, house),
    path('M0 400h1200v26H0z', '#8d8577'),
    sea(426, '#5fb0b7', '#17606f'),
    moved(300, 560, 1, boat('#b0261d')),
    moved(700, 490, 0.6, boat('#173256')),
    moved(960, 590, 1.1, boat('#f5a83d')),
  ),

  lighthouse: svg(
    band(0, '#0b1830', '#28548c', '#7a86b0'),
    repeated(90, (_, chance) => disc(chance() * width, chance() * 420, 1 + chance() * 1.5, '#e8eef0')),
    path('M640 185 0 60V290zM640 185l560-70V260z', '#ffe9a8', 0.35),
    sea(500, '#1d3c66', '#0a1526'),
    path('M380 600q90-120 260-125t280 125z', '#101b2b'),
    path('M590 490l20-275h60l20 275z', '#f6ead6'),
    path('M606 270h68l4 55h-76zM598 380h84l4 55h-92zM598 205h84v14h-84zM605 165l35-36 35 36z', '#c8402f'),
    path('M615 165h50v40h-50z', '#ffe08a'),
  ),

  rolls: svg(
    band(0, '#cfe6e4', '#a9cfcb'),
    line('M190 130h820v415H190z', '#3b4f58', 70),
    path('M190 130h820v415H190z', '#3b4f58'),
    repeated(8, cinnamonRoll),
  ),

  seal: svg(
    band(0, '#bfe2ee', '#f8f0dc', '#f8f0dc'),
    sea(330, '#7fc4c9', '#1c6f8f'),
    `<ellipse cx="600" cy="545" rx="250" ry="34" fill="#ffffff55"/>`,
    path('M440 545c-10-190 40-345 160-345s170 155 160 345q-160 34-320 0z', '#6d7d86'),
    path('M505 556c0-90 35-130 95-130s95 40 95 130q-95 12-190 0z', '#a9b6bb'),
    ...[545, 655].flatMap((x) => [disc(x, 310, 20, '#14262d'), disc(x + 6, 303, 6, '#fff')]),
    ...[572, 628].map((x) => disc(x, 372, 36, '#cdd6d9')),
    path('M578 342h44l-22 28z', '#14262d'),
    line('M555 370l-85-10M555 384l-80 16M645 370l85-10M645 384l80 16', '#f4f7f8', 3),
  ),
};
