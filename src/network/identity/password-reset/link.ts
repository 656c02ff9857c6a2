import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { commandLineIssuer, type Issuer } from '../accounts/issuers.ts';
import { createLink } from '../email/links.ts';

/**
 * Creates a reset link for staff to pass on. It grants access to the account, so the caller must check permissions. Returns undefined if
 * the user is unknown, suspended or deleted.
 */
export async function issueResetLink(
  { database, random }: Pick<GatewayServices, 'database' | 'random'>,
  userId: UserId,
  publicUrl: string,
  issuer: Issuer = commandLineIssuer,
): Promise<{ url: string; expiresAt: number } | undefined> {
  const link = await createLink(database, random, {
    purpose: 'reset',
    userId,
    ttlMs: limits.operatorLinkMs,
    issuer,
    endsOnPromotion: issuer.id !== null,
  });
  return link && { url: `${publicUrl}/${link.path}`, expiresAt: link.expiresAt };
}
