import type { Command } from '../../../actors/decider.ts';
import { userIdOf } from '../../../events/ids.ts';
import type { Handle, UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { RateName } from '../../../config/rate-settings.ts';
import { entitiesOf } from '../../../text/entities.ts';

/** What an action adds to one counter. */
export interface Charge {
  readonly rate: RateName;
  readonly key: string;
  readonly amount: number;
  /** The recipient. The limit does not apply if they follow the sender. */
  readonly to?: UserId;
  /** The limit does not apply either if one of these counters shows that the recipient has written back. */
  readonly waivedBy?: readonly string[];
  /** The recipient only takes part in the thread. Over the limit, the reply is posted without notifying them. */
  readonly isBystander?: true;
}

/** Users must always be able to do these. Each either has a limit of its own or undoes something that is limited. */
const unlimited: ReadonlySet<string> = new Set<Command['type']>([
  ...(['BlockUser', 'MakeReport', 'Appeal', 'UnfollowUser', 'RevokeQuote'] as const),
  ...(['DeleteAccount', 'DeleteSuspendedAccount', 'DeletePost', 'DeleteMessage'] as const),
  ...(['ChangePassword', 'EndSessions', 'RecoverAccount', 'ResetWaysIn', 'RemovePasskey', 'UnlinkIdentity'] as const),
]);

/** Staff commands are not limited, so that moderation keeps up with a flood of spam and nothing escapes the record. */
const staffCommands: ReadonlySet<string> = new Set<Command['type']>([
  'Decide',
  'AnswerAppeal',
  'MakeNote',
  'SetRole',
  'SetRateLimitExemption',
  'RecordResetLink',
  'RecordAdmission',
  'RegisterUser',
]);

/** These protect a user but can be repeated endlessly. Each has a counter of its own, which other activity cannot use up. */
const countedSeparately: ReadonlySet<string> = new Set<Command['type']>([
  'MuteUser',
  'MuteWord',
  'CreateFilter',
  'UpdateFilter',
  'RemoveFollower',
  'HideAnswer',
  'LeaveThread',
  'ChangeAnswerRule',
  'ChangeLock',
  'ChangePrivacy',
]);

const rateByType: Partial<Record<Command['type'], RateName>> = {
  FollowUser: 'follows',
  Repost: 'posts',
  UpdateProfile: 'profile',
  ChangeFaces: 'profile',
};

export const isRateLimited = (type: string): boolean => !unlimited.has(type) && !staffCommands.has(type);

export const chargeOf = (rate: RateName, user: UserId, amount = 1): Charge => ({ rate, key: `${rate} ${user}`, amount });

export function chargesOf(command: Command, user: UserId, namespace: string): Charge[] {
  if (command.type === 'CreatePost' || command.type === 'EditPost') return chargesOfPost(command, user, namespace);
  if (command.type === 'SendMessage') {
    const { to, standing, silentRecipients = to } = command;
    const mentions = standing === 'answered' ? [] : [chargeOf('mentions', user, to.length)];
    return [chargeOf('messages', user), ...mentions, ...silentRecipients.map((recipient) => directCharge(user, recipient))];
  }
  if (countedSeparately.has(command.type)) return [{ rate: 'commands', key: `${command.type} ${user}`, amount: 1 }];
  return [chargeOf(rateByType[command.type] ?? 'commands', user)];
}

/** The same reply, without notifications for the recipients of the `dropped` charges. */
export function withoutBystanders(command: Command, dropped: readonly Charge[]): Command {
  if (command.type !== 'CreatePost' || dropped.length === 0) return command;
  const { details: { to = [], ...otherDetails } = {}, ...plain } = command;
  const kept = to.filter((user) => !dropped.some((charge) => charge.to === user));
  const details = { ...otherDetails, ...(kept.length > 0 && { to: kept }) };
  return Object.keys(details).length > 0 ? { ...plain, details } : plain;
}

function chargesOfPost(command: Extract<Command, { type: 'CreatePost' | 'EditPost' }>, user: UserId, namespace: string): Charge[] {
  // A longer text is refused anyway.
  const { handles } = entitiesOf(command.text.slice(0, limits.postBytesMax));
  const addressed = new Set(handles.map((handle) => userIdOf(handle as Handle, namespace)));
  if (command.type === 'EditPost') for (const handle of command.formerHandles) addressed.delete(userIdOf(handle as Handle, namespace));
  const post = command.type === 'CreatePost' ? command : undefined;
  for (const other of [post?.inReplyTo, post?.details?.quote]) if (other?.authorId) addressed.add(other.authorId);
  addressed.delete(user);
  const participants = (post?.details?.to ?? []).filter((other) => !addressed.has(other));
  // A reply to one's own post is aimed at the other participants.
  const participantCharge = post?.inReplyTo?.authorId === user ? directCharge : bystanderCharge;
  return [
    chargeOf('posts', user),
    ...(addressed.size > 0 ? [chargeOf('mentions', user, addressed.size)] : []),
    ...[...addressed].map((other) => directCharge(user, other)),
    ...participants.map((other) => participantCharge(user, other)),
  ];
}

const directKey = (from: UserId, to: UserId): string => `${from} ${to}`;
const bystanderKey = (from: UserId, to: UserId): string => `thread ${from} ${to}`;

function directCharge(from: UserId, to: UserId): Charge {
  return { rate: 'unanswered', key: directKey(from, to), amount: 1, to, waivedBy: [directKey(to, from)] };
}

/** It has its own counter, because replying to someone else in a thread does not invite unlimited mentions from every participant. */
function bystanderCharge(from: UserId, to: UserId): Charge {
  return {
    rate: 'unanswered',
    key: bystanderKey(from, to),
    amount: 1,
    to,
    waivedBy: [directKey(to, from), bystanderKey(to, from)],
    isBystander: true,
  };
}
