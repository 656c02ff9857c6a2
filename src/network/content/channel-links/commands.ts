import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import { beginAdmission } from '../channel-admissions/commands.ts';
import { formerRoleField, logRoleChange } from '../channels/role-commands.ts';
import { byField, checkChannelCommand, type ChannelState } from '../channels/state.ts';

export interface ChannelLinksState {
  /** Includes expired links until the next one is created. */
  channelLinks: readonly Link[] | null;
}

interface Link {
  readonly code: string;
  readonly expiresAt: number;
  readonly by: UserId | null;
  /** Absent if the link has no limit. */
  readonly limit?: { readonly uses: number; readonly userIds: readonly UserId[] };
}

type State = ChannelLinksState & ChannelState & BlocksState;

interface Use {
  readonly code: string;
  readonly userId: UserId;
}

export const codeLengthMax = 64;

const codeField = field.nonEmptyText.where((code) => code.length <= codeLengthMax);

const hasLink = ({ channelLinks }: ChannelLinksState, code: string): boolean => channelLinks?.some((link) => link.code === code) ?? false;

const createChannelLink = defineCommand('CreateChannelLink', {
  rateLimit: 'own-counter',
  format: 9,
  fields: { by: byField, code: codeField, now: field.integer, expiresAt: field.integer, uses: field.integer.optional() },
  fingerprint: [],
  decide({ by, code, now, expiresAt, uses }, state: ChannelLinksState) {
    if (hasLink(state, code)) return accept();
    const links = state.channelLinks ?? [];
    const ended = links.filter((link) => link.expiresAt <= now).map((link) => ({ type: 'ChannelLinkEnded', code: link.code }) as const);
    if (links.length - ended.length >= limits.channelLinksMax) return reject('too-many-channel-links');
    return accept(...ended, { type: 'ChannelLinkCreated', code, expiresAt, ...(by && { by }), ...(uses && { uses }) });
  },
});

const revokeChannelLink = defineCommand('RevokeChannelLink', {
  rateLimit: 'unlimited',
  format: 9,
  requiredFormat: ({ isLogged }) => isLogged && 11,
  fields: {
    by: byField,
    code: codeField,
    /** Absent during an upgrade, in which a leaked link must still be revocable. */
    isLogged: field.flag,
  },
  fingerprint: ['code'],
  decide: ({ by, code, isLogged }, state: ChannelLinksState & ActorState) =>
    hasLink(state, code) ? accept({ type: 'ChannelLinkEnded', code, ...(isLogged && { revokedBy: by ?? state.userId }) }) : accept(),
});

/** The gateway has checked the link too. This check orders its use against other uses, and a concurrent revocation, demotion or ban. */
function checkUse({ code, userId }: Use, { channelLinks, blocked }: State): Link | 'channel-link-invalid' | 'banned-from-channel' {
  const link = channelLinks?.find((each) => each.code === code);
  if (link === undefined) return 'channel-link-invalid';
  if (blocked?.has(userId)) return 'banned-from-channel';
  const { limit } = link;
  return limit && limit.userIds.length >= limit.uses && !limit.userIds.includes(userId) ? 'channel-link-invalid' : link;
}

const toUsed = ({ code, by }: Link, userId: UserId) => ({ type: 'ChannelLinkUsed', code, userId, ...(by && { creatorId: by }) }) as const;

function admit(link: Link, command: Use & { readonly formerRole?: string }, state: State): UserEvent[] {
  const { userId } = command;
  const used = { ...toUsed(link, userId), admits: true } as const;
  return [beginAdmission(state, userId), ...logRoleChange({ ...command, by: link.by, role: 'MEMBER' }, state), used];
}

/** Admits a member of the site to a private channel. */
const admitByLink = defineCommand('AdmitByLink', {
  rateLimit: 'follows',
  format: 9,
  fields: { userId: field.userId, code: codeField, formerRole: formerRoleField },
  fingerprint: ['userId'],
  decide(command, state: State) {
    const link = checkUse(command, state);
    return typeof link === 'string' ? reject(link) : accept(...admit(link, command, state));
  },
});

/** Takes one of the link's uses, before a user follows an open channel or a newcomer's account is created. */
const useChannelLink = defineCommand('UseChannelLink', {
  rateLimit: 'own-counter',
  format: 10,
  fields: { userId: field.userId, code: codeField },
  fingerprint: ['userId'],
  decide(command, state: State) {
    const link = checkUse(command, state);
    return typeof link === 'string' ? reject(link) : accept(toUsed(link, command.userId));
  },
});

/** Like `AdmitGuest`, for a newcomer who has signed up with a link. */
const admitGuestByLink = defineCommand('AdmitGuestByLink', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { userId: field.userId, code: codeField },
  fingerprint: ['userId'],
  decide(command, state: State) {
    const link = checkUse(command, state);
    if (typeof link === 'string') return accept({ type: 'FollowerRemoved', followerId: command.userId });
    return accept(...admit(link, { ...command, formerRole: 'NONE' }, state));
  },
});

function addUser(link: Link, userId: UserId): Link {
  const { limit } = link;
  return limit && !limit.userIds.includes(userId) ? { ...link, limit: { ...limit, userIds: [...limit.userIds, userId] } } : link;
}

const handlers: EventHandlers<ChannelLinksState> = {
  ChannelLinkCreated: (state, { code, expiresAt, by = null, uses }) =>
    (state.channelLinks = [...(state.channelLinks ?? []), { code, expiresAt, by, ...(uses && { limit: { uses, userIds: [] } }) }]),
  ChannelLinkUsed: (state, { code, userId }) =>
    (state.channelLinks &&= state.channelLinks.map((link) => (link.code === code ? addUser(link, userId) : link))),
  ChannelLinkEnded: (state, { code }) => (state.channelLinks &&= state.channelLinks.filter((link) => link.code !== code)),
  ChannelManagerRemoved: (state, { userId }) => (state.channelLinks &&= state.channelLinks.filter(({ by }) => by !== userId)),
};

export const channelLinkCommands = {
  initial: { channelLinks: null } as ChannelLinksState,
  rejections: ['channel-link-invalid', 'too-many-channel-links', 'banned-from-channel'],
  commands: [createChannelLink, revokeChannelLink, admitByLink, useChannelLink, admitGuestByLink],
  handlers,
  guard: checkChannelCommand,
} as const;
