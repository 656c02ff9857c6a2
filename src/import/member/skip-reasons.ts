import type { SkipReason } from '../../network/integration/import/importer.ts';
import type { Ignored } from '../columns/ignored.ts';

const patterns: readonly (readonly [SkipReason, RegExp])[] = [
  ['reactions', /^(?:reposts|likes)/],
  ['private', /^(?:direct |Twitter Circle|tweets in Communities)/],
  ['media', /picture|video/],
  ['accounts', /^(?:follow(?:s|ed accounts)|block|mute(?:s|d accounts)|list members)/],
  ['edits', /^(?:earlier versions|histories|edits)/],
  ['invalid', /too long|damaged|not valid/],
];

/** Groups the importer's many reasons (`Skipped.what`), which address operators, into the few that members see in their language. */
export function skipReasonOf(what: string): SkipReason {
  return patterns.find(([, pattern]) => pattern.test(what))?.[0] ?? 'other';
}

const ignoredNamesMax = 100;

/** Returns the names that look like a program's, so that the report stores nothing else from an upload. Others become "…". */
export function describeIgnored(ignored: readonly Ignored[]): string[] {
  const names = new Set(ignored.flatMap((part) => part.names).map((name) => (/^[a-z][\w .-]{0,49}$/i.test(name) ? name : '…')));
  return names.size > ignoredNamesMax ? [...[...names].slice(0, ignoredNamesMax), '…'] : [...names];
}
