import { limits } from '../../../config/limits.ts';
import { shortenLocalMentions } from '../../../text/local-mentions.ts';
import type { Context } from '../../model/context.ts';

/** The text to store for what a user typed into a post, an edit or a direct message. */
export function normalizeText(typed: string, { clientInfo }: Pick<Context, 'clientInfo'>): string {
  // A longer text is refused, so it is not worth parsing.
  return typed.length > limits.postBytesMax ? typed : shortenLocalMentions(typed, clientInfo.publicUrl);
}
