import { shortenLocalMentions } from '../../../text/local-mentions.ts';
import { findNameOfAddress } from '../../model/lookups.ts';
import type { Context } from '../../model/context.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { checkStorable } from '../../model/values/storable.ts';
import type { IdempotentInput } from '../../model/result.ts';
import type { PostDetails } from './details.ts';
import { longestPostText } from './text-rules.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export type PostVisibility = 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';

export interface PostOptions {
  readonly contentWarning?: string | null;
  /** Implied by a content warning. */
  readonly sensitive?: boolean | null;
  /** A BCP 47 tag. */
  readonly language?: string | null;
  /** Defaults to FOLLOWERS for a private account and for a reply to a restricted post, and otherwise to PUBLIC. */
  readonly visibility?: PostVisibility | null;
}

/**
 * Returns only the options that differ from their defaults.
 * @throws BAD_USER_INPUT
 */
export function parsePostOptions({ contentWarning, sensitive, language, visibility }: PostOptions): PostDetails {
  const warning = typeof contentWarning === 'string' ? parseContentWarning(contentWarning) : undefined;
  return {
    ...(warning !== undefined && { contentWarning: warning }),
    ...((sensitive || warning !== undefined) && { sensitive: true }),
    ...(typeof language === 'string' && { language: parseLanguage(language) }),
    ...(visibility === 'UNLISTED' && { visibility: 'unlisted' }),
    ...(visibility === 'FOLLOWERS' && { visibility: 'followers' }),
  };
}

function parseContentWarning(input: string): string {
  checkStorable(input, 'contentWarning');
  const warning = input.trim();
  if (isVisible(warning) && Buffer.byteLength(warning) <= limits.postBytesMax && !hasMoreGraphemes(warning, limits.postGraphemesMax))
    return warning;
  throw badUserInput(lengthMessage('error.contentWarningInvalid', { max: limits.postGraphemesMax, bytes: limits.postBytesMax }, warning));
}

/** Returns the canonical form of a BCP 47 tag. */
function parseLanguage(input: string): string {
  try {
    const [language] = input.length <= 35 ? Intl.getCanonicalLocales(input) : [];
    if (language !== undefined) return language;
  } catch {
    // The tag is malformed.
  }
  throw badUserInput('The language must be a BCP 47 tag, such as "en" or "pt-BR".');
}

/** Converts what a user typed into a post, an edit or a direct message to the text that is stored. */
export async function normalizeText(input: string, context: Context): Promise<string> {
  if (input.length > longestPostText) return input;
  const { publicUrl } = context.clientInfo;
  const typed = new Set<string>();
  shortenLocalMentions(input, publicUrl, (name) => void typed.add(name));
  if (typed.size === 0) return input;
  const mentioned = [...typed].slice(0, limits.mentionsMax);
  const names = new Map(await Promise.all(mentioned.map(async (name) => [name, await findNameOfAddress(name, context)] as const)));
  return shortenLocalMentions(input, publicUrl, (name) => names.get(name));
}

/** The input of a use case that acts on an existing post. */
export interface PostActionInput extends IdempotentInput {
  readonly id: string;
}

/** Names with which other APIs narrow a post's audience. An API that ignores unknown fields must refuse these instead. */
export const foreignAudienceFields = [
  'to',
  'circle_id',
  'group_id',
  'channel',
  'channel_id',
  'channelId',
  'private',
  'privacy',
  'audience',
];
