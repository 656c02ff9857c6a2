// Summarizes a `User-Agent`, such as "Firefox on Windows". Order matters, because browsers include each other's names.

const programs: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\bEdg(?:e|A|iOS)?\//, 'Edge'],
  [/\b(?:OPR|OPT|OPX|Opera)\//, 'Opera'],
  [/\bSamsungBrowser\//, 'Samsung Internet'],
  [/\bVivaldi\//, 'Vivaldi'],
  [/\bYaBrowser\//, 'Yandex Browser'],
  [/\b(?:DuckDuckGo|Ddg)\//, 'DuckDuckGo'],
  [/\b(?:Firefox|FxiOS)\//, 'Firefox'],
  [/(?:Chrome|CriOS|Chromium)\//, 'Chrome'],
  [/\b(?:Macintosh|iPhone|iPad)\b.*\bSafari\//, 'Safari'],
  [/PowerShell\//, 'PowerShell'],
  // Less common browsers and in-app web views.
  [/^Mozilla\//, 'Browser'],
];
const systems: typeof programs = [
  [/\biPhone\b/, 'iPhone'],
  [/\biPad\b/, 'iPad'],
  [/\bAndroid\b/, 'Android'],
  [/\bWindows\b/, 'Windows'],
  [/\bMac OS X\b/, 'Mac'],
  [/\bCrOS\b/, 'ChromeOS'],
  [/\bLinux\b/, 'Linux'],
];

/** Real headers are far shorter, and one pattern takes quadratic time. */
const examinedLengthMax = 1_000;

/** Returns null if the header is missing or unrecognizable. Non-browser clients are described by their product name. */
export function describeDevice(userAgent: string | undefined): string | null {
  if (userAgent === undefined) return null;
  const nameIn = (list: typeof programs) => list.find(([pattern]) => pattern.test(userAgent.slice(0, examinedLengthMax)))?.[1];
  const program = nameIn(programs) ?? /^[A-Za-z][\w .-]{0,39}/.exec(userAgent)?.[0].trim();
  if (program === undefined) return null;
  const system = nameIn(systems);
  return system === undefined ? program : `${program} on ${system}`;
}
