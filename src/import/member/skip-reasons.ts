import type { SkipReason } from '../../network/integration/import/importer.ts';
import type { Ignored } from '../columns/ignored.ts';
import type { Skipped } from '../skipped.ts';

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

/** The usernames and addresses of the skipped accounts. An item may begin with the title of a list, which the report must not store. */
export function nameAccounts(leftOut: readonly Skipped[]): string[] {
  const items = leftOut.flatMap(({ what, item }) => (item !== undefined && skipReasonOf(what) === 'accounts' ? item : []));
  return items.flatMap((item) => /(?:^| )@?([\p{L}\p{N}_.-]{1,100}(?:@[\p{L}\p{N}.:-]{1,253})?)$/u.exec(item)?.[1] ?? []);
}

const ignoredNamesMax = 100;

/** Returns the names that look like a program's, so that the report stores nothing else from an upload. Others become "…". */
export function describeIgnored(ignored: readonly Ignored[]): string[] {
  const names = new Set(ignored.flatMap((part) => part.names).map((name) => (/^[a-z][\w .-]{0,49}$/i.test(name) ? name : '…')));
  return names.size > ignoredNamesMax ? [...[...names].slice(0, ignoredNamesMax), '…'] : [...names];
}
