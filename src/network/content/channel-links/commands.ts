import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import { beginAdmission } from '../channel-admissions/commands.ts';
import { formerRoleField, logRoleChange } from '../channels/role-commands.ts';
import { byField, checkChannelCommand, type ChannelState } from '../channels/state.ts';

export interface ChannelLinksState {
  /** Includes expired links until the next one is created. */
  channelLinks: readonly { readonly code: string; readonly expiresAt: number; readonly by: UserId | null }[] | null;
}

export const codeLengthMax = 64;

const codeField = field.nonEmptyText.where((code) => code.length <= codeLengthMax);

const hasLink = ({ channelLinks }: ChannelLinksState, code: string): boolean => channelLinks?.some((link) => link.code === code) ?? false;

const createChannelLink = defineCommand('CreateChannelLink', {
  rateLimit: 'own-counter',
  format: 9,
  fields: { by: byField, code: codeField, now: field.integer, expiresAt: field.integer },
  fingerprint: [],
  decide({ by, code, now, expiresAt }, state: ChannelLinksState) {
    if (hasLink(state, code)) return accept();
    const links = state.channelLinks ?? [];
    const ended = links.filter((link) => link.expiresAt <= now).map((link) => ({ type: 'ChannelLinkEnded', code: link.code }) as const);
    if (links.length - ended.length >= limits.channelLinksMax) return reject('too-many-channel-links');
    return accept(...ended, { type: 'ChannelLinkCreated', code, expiresAt, ...(by && { by }) });
  },
});

const revokeChannelLink = defineCommand('RevokeChannelLink', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { by: byField, code: codeField },
  fingerprint: ['code'],
  decide: ({ code }, state: ChannelLinksState) => (hasLink(state, code) ? accept({ type: 'ChannelLinkEnded', code }) : accept()),
});

/** The gateway has checked the link too. This check orders the admission against a concurrent revocation, demotion or ban. */
const admitByLink = defineCommand('AdmitByLink', {
  rateLimit: 'follows',
  format: 9,
  requiredFormat: ({ formerRole }) => formerRole && 10,
  fields: { userId: field.userId, code: codeField, formerRole: formerRoleField },
  fingerprint: ['userId'],
  decide(command, state: ChannelLinksState & ChannelState & BlocksState) {
    const link = state.channelLinks?.find(({ code }) => code === command.code);
    if (link === undefined) return reject('channel-link-invalid');
    if (state.blocked?.has(command.userId)) return reject('banned-from-channel');
    return accept(beginAdmission(state, command.userId), ...logRoleChange({ ...command, by: link.by, role: 'MEMBER' }, state));
  },
});

const handlers: EventHandlers<ChannelLinksState> = {
  ChannelLinkCreated: (state, { code, expiresAt, by = null }) =>
    (state.channelLinks = [...(state.channelLinks ?? []), { code, expiresAt, by }]),
  ChannelLinkEnded: (state, { code }) => (state.channelLinks &&= state.channelLinks.filter((link) => link.code !== code)),
  ChannelManagerRemoved: (state, { userId }) => (state.channelLinks &&= state.channelLinks.filter(({ by }) => by !== userId)),
};

export const channelLinkCommands = {
  initial: { channelLinks: null } as ChannelLinksState,
  rejections: ['channel-link-invalid', 'too-many-channel-links', 'banned-from-channel'],
  commands: [createChannelLink, revokeChannelLink, admitByLink],
  handlers,
  guard: checkChannelCommand,
} as const;
