import type { UserId } from '../../../events/ids.ts';
import { positionParameter } from '../../../events/position.ts';
import { limits } from '../../../config/limits.ts';
import type { OutboxPorts } from '../../model/outbox-relay.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { NetworkServices } from '../../model/context.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import { enqueue } from '../../instance/mail/queue.ts';
import { compose, type MailTemplate } from '../../instance/mail/compose.ts';
import { deleteLinks, findOpenLinks, createLink, consumeLink, type Link } from './links.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';
import { lockAddress, recordAddress, storeAddress } from './outbox.ts';
import { findAddress } from './queries.ts';

// A new email address takes effect once its confirmation link is used. The previous address is notified and, if it was established, gets an
// undo link. Wait for the end of the log before you call a function that changes an address.

/**
 * Sends a confirmation link, replacing any earlier one.
 * @throws RATE_LIMITED
 */
export async function sendConfirmationLink(
  services: NetworkServices,
  { id: userId, handle }: { readonly id: UserId; readonly handle: string },
  recipient: Recipient,
): Promise<void> {
  if (!services.mail.enabled) return;
  enforceAttemptLimit(await consumeMailQuota(services, 'confirmations of user', userId));
  enforceAttemptLimit(await consumeMailQuota(services, 'confirmations to address', mailboxOf(recipient.address)));
  await waitForLogTail(services);
  await services.mail.transaction(async (db, send) => {
    await lockAddress(db, userId);
    await deleteLinks(db, userId, ['confirm']);
    const ttlMs = limits.confirmLinkMs;
    const link = await createLink(db, services.random, { purpose: 'confirm', userId, recipient, ttlMs });
    if (link === undefined) return;
    await send({ ...recipient, userId }, (t, site) => ({
      subject: t('mail.confirm.subject', { site }),
      text: [t('mail.confirm.body', { handle, site }), { path: link.path, label: t('mail.confirm.link') }, t('mail.ignore')],
      ttlMs,
    }));
  });
}

/** Records a new account's address as unconfirmed when the email could not be sent, so that the user can request it again. */
export async function storeUnconfirmed(services: NetworkServices, userId: UserId, recipient: Recipient): Promise<void> {
  await waitForLogTail(services);
  if ((await findOpenLinks(services, userId, 'confirm')).length > 0) return;
  await createLink(services.database, services.random, { purpose: 'confirm', userId, recipient, ttlMs: limits.confirmLinkMs });
}

/**
 * Sets the user's address to the one in the link, or removes it if `confirmed` is null. Returns false if the link has already been used.
 */
export async function replaceAddress(services: NetworkServices, userId: UserId, confirmed: Link | null): Promise<boolean> {
  const { mail, clock, random, logTail, operators } = services;
  const tail = await logTail();
  const isReplaced = await mail.transaction(async (db, send) => {
    await lockAddress(db, userId);
    if (confirmed && !(await consumeLink(db, confirmed))) return false;
    const old = await findAddress(db, userId);
    const recipient = confirmed?.recipient ?? null;
    const isSame = old !== undefined && old.address === recipient?.address;
    await storeAddress(db, userId, recipient && { ...recipient, trustedSince: isSame ? old.trustedSince : clock.now(), refused: false });
    await deleteLinks(db, userId, ['confirm', 'reset']);
    if (!mail.enabled || old === undefined || isSame) return true;

    const undo = old.isEstablished
      ? await createLink(db, random, {
          purpose: 'undo',
          userId,
          recipient: old,
          ttlMs: limits.undoLinkMs,
          place: tail && positionParameter(tail),
          endsOnPromotion: !operators.named.includes(userId),
        })
      : undefined;
    await send(old, addressChanged(old.handle, undo));
    return true;
  });
  await recordAddress(services, userId);
  return isReplaced;
}

/**
 * Called when an operator resets a password. The current address may also be an intruder's, so the owner gets a day in which replacing it
 * sends no undo link.
 */
export async function revokeUndoLinks(ports: OutboxPorts, userId: UserId): Promise<void> {
  await ports.database.transaction({}, async (db) => {
    await lockAddress(db, userId);
    await deleteLinks(db, userId, ['undo']);
    const current = await findAddress(db, userId);
    if (current) await storeAddress(db, userId, { ...current, trustedSince: ports.clock.now() });
  });
  await recordAddress(ports, userId);
}

/** Removes the address and all links. The address may be an intruder's, so its notice has no undo link. A gateway sends it from the queue. */
export async function purgeAddress(ports: OutboxPorts, userId: UserId, siteName: string): Promise<void> {
  await ports.database.transaction({}, async (db) => {
    await lockAddress(db, userId);
    const old = await findAddress(db, userId);
    await storeAddress(db, userId, null);
    await deleteLinks(db, userId, ['confirm', 'reset', 'undo']);
    if (old === undefined) return;
    const { message } = compose(addressChanged(old.handle), old.language, { name: siteName, url: '' });
    await enqueue(db, { userId, address: old.address, message }, limits.mailKeptMs);
  });
  await recordAddress(ports, userId);
}

/** Restores the address in an undo link. Returns a password reset token, or undefined if the link has already been used. */
export async function restoreAddress(services: NetworkServices, undo: Link): Promise<string | undefined> {
  const { mail, random } = services;
  const { userId } = undo;
  const resetToken = await mail.transaction(async (db, send) => {
    await lockAddress(db, userId);
    if (!(await consumeLink(db, undo))) return undefined;
    const displaced = await findAddress(db, userId);
    if (displaced && displaced.address !== undo.recipient?.address) await send(displaced, addressChanged(displaced.handle));
    await storeAddress(db, userId, { ...undo.recipient!, trustedSince: null, refused: false });
    await deleteLinks(db, userId, ['confirm', 'reset']);
    // An attacker who changed the address twice also holds an undo link. The older link wins, whichever is used first.
    await deleteLinks(db, userId, ['undo'], undo);
    return (await createLink(db, random, { purpose: 'reset', userId, ttlMs: limits.resetLinkMs }))?.token;
  });
  await recordAddress(services, userId);
  return resetToken;
}

function addressChanged(handle: string, undo?: { readonly path: string }): MailTemplate {
  return (t, site) => ({
    subject: t('mail.addressChanged.subject', { site }),
    text: [
      t('mail.addressChanged.body', { handle, site }),
      ...(undo
        ? [t('mail.addressChanged.undo'), { path: undo.path, label: t('mail.addressChanged.link') }]
        : [t('mail.addressChanged.contact')]),
    ],
    ttlMs: limits.undoLinkMs,
  });
}

/** Most mail servers deliver `name+tag@host` to `name@host` (RFC 5233). */
function mailboxOf(address: string): string {
  return address.toLowerCase().replace(/\+[^@]*@/, '@');
}
