import type { InvitationCreated, InvitationEnded, InvitationUsed } from '../../../src/network/identity/registration/invitations/events.ts';
import type { Turn } from './choices.ts';

/** Invitations have no actor and no commands, so this returns an event that their outbox could record next. */
export function nextInvitationEvent({
  all,
  pick,
  oneIn,
  id,
  marker,
  time,
  state,
}: Turn): InvitationCreated | InvitationUsed | InvitationEnded {
  const ended = new Set(all('InvitationEnded').map(({ invitationId }) => invitationId));
  const open = pick(all('InvitationCreated').filter(({ invitationId }) => !ended.has(invitationId)));
  if (open === undefined || oneIn(2)) {
    const issuer = { id: state.userId, role: 'MODERATOR', term: 0 } as const;
    return {
      type: 'InvitationCreated',
      invitationId: id(),
      code: marker(),
      note: marker(),
      uses: 100,
      createdAt: time,
      expiresAt: time + 60_000,
      issuer,
    };
  }
  const { invitationId } = open;
  return oneIn(2) ? { type: 'InvitationEnded', invitationId } : { type: 'InvitationUsed', invitationId, userIds: [state.userId] };
}
