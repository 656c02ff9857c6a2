import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import { countUsesLeft } from '../invitations/store.ts';
import { invite, isInvitingMember } from './invitations.ts';
import { getRegistrationMode } from './mode.ts';

interface Link {
  readonly code: string;
  readonly channelId: UserId;
  readonly days: number;
  readonly uses: number | null;
}

/**
 * Gives the viewer's new link to a channel an invitation with the same code, which has the quotas, the record and the lifetime of any other.
 * It does nothing if the viewer could not create an invitation now.
 */
export async function inviteWithLink(context: Context, { code, channelId, days, uses }: Link): Promise<void> {
  // No scope covers invitations to the site.
  if (context.session?.scopes || context.services.backendOnly) return;
  const usesMax = (await isInvitingMember(context)) ? limits.memberInvitationUsesMax : limits.invitationUsesMax;
  try {
    await invite(context, { uses: Math.min(uses ?? limits.linkSignUpsDefault, usesMax), days, note: '', link: { code, channelId } });
  } catch (error) {
    if (!(['FORBIDDEN', 'BAD_USER_INPUT', 'RATE_LIMITED'] as const).some((refusal) => hasCode(error, refusal))) throw error;
  }
}

/** `code` must be normalized. */
export async function countSignUpsLeft(context: Context, code: string): Promise<number> {
  return (await getRegistrationMode(context)) === 'CLOSED' ? 0 : countUsesLeft(context.services, code);
}
