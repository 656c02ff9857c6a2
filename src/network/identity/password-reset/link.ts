import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { commandLine } from '../accounts/issuers.ts';
import type { Issuer } from '../accounts/issuers.ts';
import { createLink } from '../email/links.ts';

/**
 * A link to pass on by hand. It opens the account, so the caller checks who may have it.
 * Undefined for a user who is unknown, suspended or deleted.
 */
export async function issueResetLink(
  { database, random }: Pick<GatewayServices, 'database' | 'random'>,
  userId: UserId,
  publicUrl: string,
  issuer: Issuer = commandLine,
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
