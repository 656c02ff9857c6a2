import { stringOf } from '../document.ts';
import { decodeEntities } from './text.ts';

// The name of an option is plain text, except on GoToSocial, which escapes it as HTML. Only the form of a poll's URI tells them apart.

const isEscaping = (pollUri: unknown): boolean => /\/users\/[^/]+\/statuses\/[\dA-HJKMNP-TV-Z]{26}$/.test(stringOf(pollUri) ?? '');

/** Returns the option as its author typed it. */
export function readOptionName(name: unknown, pollUri: unknown): unknown {
  return isEscaping(pollUri) ? decodeEntities(stringOf(name) ?? '') : name;
}

/** GoToSocial unescapes the name in a vote twice, and compares the result with its escaped option. */
export function writeOptionName(option: string, pollUri: string): string {
  if (!isEscaping(pollUri)) return option;
  // Release 0.3.0 stored options as they arrived.
  const stored = decodeEntities(option)
    .replaceAll(/&(?=[a-z\d#])/gi, '&amp;')
    .replaceAll('<', '&lt;');
  return stored.replaceAll(/&(?=[al])/g, '&amp;amp;');
}
