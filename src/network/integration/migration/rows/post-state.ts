import { badUserInput } from '../../../../gateway/errors.ts';
import { replyRuleByName, replyRuleNames } from '../../../content/threads/reply-rule.ts';
import { parseModerationText } from '../../../model/values/moderation-text.ts';
import { readBoolean, readChoice, readDate, readText, type Fields } from './fields.ts';
import type { PostState } from './types.ts';

export const postStateFields = ['sensitive', 'editedAt', 'whoMayAnswer', 'locked', 'removed', 'removalReason'];

/** @throws BAD_USER_INPUT */
export function parsePostState(fields: Fields, now: number): PostState {
  const [removed, sensitive] = [readBoolean(fields, 'removed'), readBoolean(fields, 'sensitive')];
  // A product may keep the reason after a restoration.
  const reason = removed !== false && parseModerationText(readText(fields, 'removalReason'), 'removalReason');
  if (reason && !removed) throw badUserInput('"removalReason" needs "removed", which says whether the post is still removed.');
  return {
    removed,
    removalReason: reason || undefined,
    sensitive: sensitive === false ? Boolean(fields['contentWarning']) : sensitive,
    editedAt: readDate(fields, 'editedAt', now),
    ...parseThreadState(fields),
  };
}

/** A reply may have the default values, because one query often exports both posts and replies. */
function parseThreadState(fields: Fields): Pick<PostState, 'replyRule' | 'locked'> {
  const [name, locked] = [readChoice(fields, 'whoMayAnswer', Object.values(replyRuleNames)), readBoolean(fields, 'locked')];
  if (fields['inReplyTo'] == null) return { replyRule: name && replyRuleByName[name], locked };
  if (locked || (name ?? 'EVERYBODY') !== 'EVERYBODY')
    throw badUserInput(
      `"${locked ? 'locked' : 'whoMayAnswer'}" applies to a whole thread. Set it on the first post, and omit it from replies.`,
    );
  return {};
}
