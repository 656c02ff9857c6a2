import type { Command } from '../../../src/actors/decider.ts';
import { channelAccesses, channelPostings, type PostChannel } from '../../../src/network/model/values/channel.ts';
import type { Turn } from './choices.ts';

/** A recent channel, which may have been deleted since. Remote users cannot reach one. */
export function anyChannel({ all, pick, state }: Turn): PostChannel | undefined {
  const created = state.isRemote ? undefined : pick(all('ChannelCreated').slice(-3));
  return created && { id: created.owner!, ...(created.access === 'OPEN' && { open: true }) };
}

const profile = ({ oneIn, marker, image, pick }: Turn) => ({
  ...(oneIn(2) && { name: marker() }),
  ...(oneIn(2) && { bio: marker() }),
  avatar: pick([image(), null, undefined]),
});

/** Usually someone who has asked to join. */
const applicant = ({ all, pick, state, otherId }: Turn) =>
  pick(all('UserFollowed').filter(({ followeeId }) => followeeId === state.userId))?.owner ?? otherId;

const revertStep = ({ state }: Turn) => ({ revertId: state.revert?.id ?? 'none', undoes: 1 });

const useOfLink = ({ state, pick, otherId }: Turn) => ({ code: pick(state.channelLinks ?? [])?.code, userId: otherId });

/** The commands that a channel's actor receives. `turn.state` is that of the channel. */
export const channelGenerators: Partial<Record<Command['type'], (turn: Turn) => object | undefined>> = {
  CreateChannel: (turn) => ({
    profile: { ...profile(turn), name: turn.marker() },
    access: turn.pick(channelAccesses),
    posting: 'MEMBERS',
    ...turn.pick([{ externalId: turn.marker() }, { managerId: turn.otherId }]),
  }),
  MigrateChannel: ({ state, marker }) => ({ version: state.profileVersion, profile: { name: marker() } }),
  CloseChannel: () => ({ access: 'APPROVAL', byOperator: true }),
  NoteChannelRequest: ({ otherId }) => ({ standsFor: ['LeaveChannel', otherId], byOperator: true }),
  MigrateRole: ({ otherId, pick }) => ({ userId: otherId, role: pick(['NONE', 'MANAGER', 'BANNED']) }),
  UpdateChannel: (turn) => ({ profile: profile(turn), posting: turn.pick(channelPostings), notifyDefault: turn.pick(['ON', 'OFF']) }),
  SetChannelRole: (turn) => ({
    userId: applicant(turn),
    role: turn.pick(['NONE', 'INVITED', 'MEMBER', 'MANAGER', 'BANNED']),
    absent: [],
    isWaiting: true,
    notifies: true,
    formerRole: 'REQUESTED',
    ineligible: [],
  }),
  AdmitToChannel: (turn) => ({ userId: applicant(turn), role: turn.pick(['MEMBER', 'MANAGER']) }),
  CreateChannelLink: ({ oneIn, own, all }) => ({
    code: `code${all('ChannelLinkCreated').length}`,
    now: oneIn(5) ? 2 : 0,
    expiresAt: 1,
    ...(oneIn(2) && { uses: 2 }),
    by: own('ChannelManagerAdded')?.userId,
  }),
  RevokeChannelLink: ({ own }) => own('ChannelLinkCreated'),
  AdmitByLink: useOfLink,
  UseChannelLink: useOfLink,
  AdmitGuestByLink: useOfLink,
  AdmitGuest: ({ own, otherId }) => ({ userId: otherId, inviterId: own('ChannelManagerAdded')?.userId ?? otherId }),
  UseChannelInvitation: ({ own, otherId }) => ({ ...own('ChannelInvitationSent'), senderId: otherId }),
  LeaveChannel: (turn) => ({ userId: applicant(turn), absent: [], byOperator: true, declines: true, senderId: turn.otherId }),
  InitializeNotifyDefault: () => ({ setting: 'NEW_MEMBERS', byOperator: true }),
  KeepChannelRole: ({ otherId }) => ({ userId: otherId, role: 'NONE' }),
  WithdrawChannelRequest: (turn) => ({ userId: applicant(turn), byOperator: true }),
  PinChannelPost: ({ all, pick, state, oneIn }) => ({
    ...pick(all('PostCreated').filter(({ details }) => details?.channel?.id === state.userId)),
    pinned: !oneIn(4),
    deleted: [],
    logged: true,
  }),
  TransferChannel: ({ state, otherId }) => ({ userId: state.seniority?.at(-1) ?? otherId, ineligible: [] }),
  RequestChannelRevert: ({ id, otherId }) => ({ revertId: id(), managerId: otherId, since: 0, ineligible: [] }),
  AdvanceChannelRevert: (turn) => ({
    ...revertStep(turn),
    batches: (turn.state.revert?.batches ?? 0) + 1,
    results: [],
    ...(turn.oneIn(2) && { cursor: { kind: 'ROLE', targetId: turn.otherId } }),
  }),
  RevertChannelRole: (turn) => ({ ...revertStep(turn), userId: turn.otherId, role: 'MEMBER', isMember: false, ineligible: [] }),
  RevertChannelPin: (turn) => ({ ...revertStep(turn), postId: turn.own('PostPinned')?.postId ?? turn.id(), pinned: false, deleted: [] }),
  RevertThreadLock: (turn) => ({ ...revertStep(turn), threadId: turn.id(), locked: turn.oneIn(2) }),
  RevertChannelUpdate: (turn) => ({ ...revertStep(turn), kind: 'NAME', profile: { name: turn.marker() } }),
  SuspendChannel: ({ oneIn, otherId }) => ({ suspended: oneIn(4), staffId: otherId, byOperator: true }),
  DecideChannel: ({ all, marker, otherId, pick, state, id }) => ({
    decisionId: id(),
    by: otherId,
    rule: '',
    words: marker(),
    reportIds: all('ReportMade').flatMap(({ userId, reportId }) => (userId === state.userId ? reportId : [])),
    ...pick([
      { measures: ['REPLACE_MANAGERS'], managerId: otherId },
      { measures: ['CLEAR_PROFILE'], name: marker() },
    ]),
  }),
  AppealForChannel: ({ own, marker }) => ({ ...own('ModerationDecided'), by: own('ChannelManagerAdded')?.userId, words: marker() }),
  // Most attempts come from an outsider and are rejected, so that channels live long enough to accumulate content.
  DeleteChannel: ({ oneIn, otherId }) => (oneIn(5) ? { byOperator: true } : { by: otherId }),
};
