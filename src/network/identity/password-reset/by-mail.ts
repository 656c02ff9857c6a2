import { limits } from '../../../config/limits.ts';
import { lockAddress } from '../email/outbox.ts';
import { findAddress, type OwnedAddress } from '../email/queries.ts';
import type { NetworkServices } from '../../model/context.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import { createLink } from '../email/links.ts';

/**
 * Sends one email per address, with a link for each of its accounts. It always goes to the stored, confirmed address, never to the one in
 * the request.
 */
export async function mailResetLinks(services: NetworkServices, owners: readonly OwnedAddress[]): Promise<void> {
  const byMailbox = new Map<string, OwnedAddress[]>();
  for (const owner of owners) {
    const { allowed } = await consumeMailQuota(services, 'resets of user', owner.userId);
    if (allowed) byMailbox.set(owner.address, [...(byMailbox.get(owner.address) ?? []), owner]);
  }
  for (const mailboxOwners of byMailbox.values()) await mailTo(services, mailboxOwners);
}

function mailTo({ mail, random }: NetworkServices, owners: readonly OwnedAddress[]): Promise<void> {
  const ttlMs = limits.resetLinkMs;
  return mail.transaction(async (db, send) => {
    const links: { handle: string; path: string }[] = [];
    for (const { userId, handle, address } of owners) {
      // Recheck under the lock, so that an address that was just replaced gets no link.
      await lockAddress(db, userId);
      if ((await findAddress(db, userId))?.address !== address) continue;
      const link = await createLink(db, random, { purpose: 'reset', userId, ttlMs });
      if (link) links.push({ handle, path: link.path });
    }
    if (links.length === 0) return;
    await send(owners[0]!, (t, site) => ({
      subject: t('mail.reset.subject', { site }),
      text: [
        ...links.flatMap(({ handle, path }) => [t('mail.reset.body', { handle }), { path, label: t('mail.reset.link') }]),
        t('mail.ignore'),
      ],
      ttlMs,
    }));
  });
}
