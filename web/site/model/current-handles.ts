import type { Mentions } from './mentions.generated.ts';

/** Replaces each mention with the handle that its user has now. One that is still correct keeps its capitals. */
export function withCurrentHandles({ text, mentionRanges }: Mentions): string {
  return mentionRanges.reduceRight(
    (result, { start, end, user }) => result.slice(0, start) + currentMention(text.slice(start, end), user.handle) + result.slice(end),
    text,
  );
}

const currentMention = (written: string, handle: string): string =>
  written.normalize('NFKC').toLowerCase() === `@${handle}` ? written : `@${handle}`;
