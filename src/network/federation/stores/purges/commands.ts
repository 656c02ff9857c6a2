import { accept, defineCommand } from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import type { AccountState } from '../../../identity/accounts/commands.ts';
import type { MessagesState } from '../../../messaging/direct-messages/commands.ts';
import { parseMessageId } from '../../../messaging/direct-messages/events.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { parseReportId } from '../../../model/values/report-id.ts';
import { isProfile, shortHash, type RemoteActorState } from '../actors/commands.ts';
import { isActorDetails } from '../actors/events.ts';

// The ordinary commands would do the same, but a purged account is usually suspended, and its deletions are not a moderator's decisions.

const purgeMessage = defineCommand('PurgeMessage', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { messageId: field.id(parseMessageId) },
  fingerprint: ['messageId'],
  conflictKey: ({ messageId }) => messageId,
  decide({ messageId }, { messages, likedMessages, standing }: MessagesState & AccountState) {
    if (standing === 'deleted') return accept();
    return accept(
      ...(likedMessages?.has(messageId) ? [{ type: 'MessageUnliked', messageId } as const] : []),
      ...(messages?.has(messageId) ? [{ type: 'MessageDeleted', messageId } as const] : []),
    );
  },
});

const purgeReaction = defineCommand('PurgeReaction', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { postId: field.id(parsePostId), authorId: field.userId, isRepost: field.boolean },
  fingerprint: ['postId', 'isRepost'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, authorId, isRepost }, { standing }: AccountState) =>
    standing === 'deleted' ? accept() : accept({ type: isRepost ? 'RepostUndone' : 'PostUnliked', postId, authorId }),
});

const purgeReport = defineCommand('PurgeReport', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { reportId: field.id(parseReportId), isOpen: field.boolean },
  fingerprint: ['reportId'],
  conflictKey: ({ reportId }) => reportId,
  decide: ({ reportId, isOpen }) =>
    accept({ type: 'ReportPurged', reportId }, ...(isOpen ? [{ type: 'ReportClosed', reportId } as const] : [])),
});

const purgeProfile = defineCommand('PurgeProfile', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { actor: field.matching(isActorDetails), profile: field.matching(isProfile) },
  fingerprint: [],
  decide({ actor, profile }, { remoteActor, standing, isSuspendedAtHome }: RemoteActorState & AccountState) {
    const [uriHash, digest] = [shortHash(actor.shown.uri), shortHash(JSON.stringify([actor, profile]))];
    if (standing === 'deleted' || remoteActor?.uriHash !== uriHash || remoteActor.digest === digest) return accept();
    return accept(
      { type: 'RemoteActorChanged', uriHash, digest, actor },
      { ...profile, type: 'ProfileChanged' },
      // A changed profile would otherwise count as the end of that suspension.
      ...(isSuspendedAtHome ? [{ type: 'RemoteActorSuspended' } as const] : []),
    );
  },
});

export const purgeCommands = {
  initial: {},
  rejections: [],
  commands: [purgeMessage, purgeReaction, purgeReport, purgeProfile],
  handlers: {},
  // The reports of a deleted account are purged too.
  guard: (_: unknown, { registered, isRemote }: AccountState) => (registered && isRemote ? undefined : 'user-not-found'),
} as const;
