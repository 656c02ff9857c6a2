import { userIdOf, type UserId } from '../../../events/ids.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import { bystanderCharge, createCharge, directCharge, type Charge } from '../../instance/rate-limits/charges.ts';
import { mentionedKeys, type PostDetails } from './details.ts';
import { longestPostText } from './text-rules.ts';

interface ChargedPost {
  readonly text: string;
  readonly inReplyTo?: { readonly authorId?: UserId };
  readonly details?: PostDetails;
  /** For an edit: the mentions that have been charged already. */
  readonly formerHandles?: readonly string[];
}

/** The rate limit charges for a post: one for the post itself, and one for each user it notifies. */
export function postCharges({ text, inReplyTo, details, formerHandles = [] }: ChargedPost, author: UserId, namespace: string): Charge[] {
  // A longer text is rejected anyway.
  const keys = mentionedKeys({ text: text.slice(0, longestPostText), details });
  const addressed = new Set(keys.map((key) => userIdOf(key, namespace)));
  for (const key of formerHandles) addressed.delete(userIdOf(key as AccountKey, namespace));
  for (const other of [inReplyTo, details?.quote]) if (other?.authorId) addressed.add(other.authorId);
  addressed.delete(author);
  const participants = (details?.to ?? []).filter((other) => !addressed.has(other));
  // A reply to one's own post is aimed at the other participants, so it is charged as if it addressed them directly.
  const participantCharge = inReplyTo?.authorId === author ? directCharge : bystanderCharge;
  return [
    createCharge('posts', author),
    ...(addressed.size > 0 ? [createCharge('mentions', author, addressed.size)] : []),
    ...[...addressed].map((other) => directCharge(author, other)),
    ...participants.map((other) => participantCharge(author, other)),
  ];
}

/** Returns a copy of the reply that does not notify the recipients of the `dropped` charges. */
export function withoutBystanders<Reply extends ChargedPost>(
  reply: Reply,
  dropped: readonly Charge[],
): Omit<Reply, 'details'> & Pick<ChargedPost, 'details'> {
  const { details: before, ...plain } = reply;
  const { to = [], ...otherDetails } = before ?? {};
  const remaining = to.filter((user) => !dropped.some((charge) => charge.to === user));
  const details = { ...otherDetails, ...(remaining.length > 0 && { to: remaining }) };
  return { ...plain, ...(Object.keys(details).length > 0 && { details }) };
}
