import type { UserId } from '../../events/ids.ts';
import { placeText } from '../../events/position.ts';
import { limits } from '../../limits.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { allowAttempt } from '../accounts/check-password.ts';
import { waitForLogTail } from '../context.ts';
import type { NetworkServices } from '../context.ts';
import { countMail } from '../mail/allowance.ts';
import { dropLinks, makeLink, takeLink } from '../mail/links.ts';
import type { Link } from '../mail/links.ts';
import type { Recipient } from '../mail/recipient.ts';
import { findAddress, lockAddress, storeAddress } from './table.ts';

// An address is proposed, and counts once its link is used. The one before it then gets a link that brings it back.

/** Sends the link that confirms an address, in the place of any earlier one. @throws RATE_LIMITED */
export async function proposeAddress(
  services: NetworkServices,
  { id: userId, handle }: { readonly id: UserId; readonly handle: string },
  recipient: Recipient,
): Promise<void> {
  if (!services.mail.on) return;
  allowAttempt(await countMail(services, 'confirmations of user', userId));
  allowAttempt(await countMail(services, 'confirmations to address', recipient.address.toLowerCase()));
  await waitForLogTail(services);
  await services.mail.transaction(async (session, send) => {
    await lockAddress(session, userId);
    await dropLinks(session, userId, ['confirm']);
    const goodForMs = limits.confirmLinkMs;
    const link = await makeLink(session, services.random, { purpose: 'confirm', userId, recipient, goodForMs });
    if (link === undefined) return;
    await send({ ...recipient, userId }, (t, site) => ({
      subject: t('Confirm your address for {site}', { site }),
      text: [
        t('Is {handle} your account on {site}? Then confirm this address within a day:', { handle, site }),
        link,
        t('If you did not ask for this, ignore this mail. Nothing changes.'),
      ],
      goodForMs,
    }));
  });
}

/** Puts the address of a link in the place of the user's, or with null none. False if the link was used meanwhile. */
export async function replaceAddress({ mail, random, logTail }: NetworkServices, userId: UserId, confirmed: Link | null): Promise<boolean> {
  const tail = await logTail();
  return mail.transaction(async (session, send) => {
    await lockAddress(session, userId);
    if (confirmed && !(await takeLink(session, confirmed))) return false;
    const old = await findAddress(session, userId);
    await storeAddress(session, userId, confirmed?.recipient ?? null);
    await dropLinks(session, userId, ['confirm', 'reset']);
    if (!mail.on || old === undefined || old.address === confirmed?.recipient?.address) return true;

    const goodForMs = limits.undoLinkMs;
    const link = await makeLink(session, random, { purpose: 'undo', userId, recipient: old, goodForMs, place: tail && placeText(tail) });
    if (link === undefined) return true;
    await send(old, (t, site) => ({
      subject: t('Your address on {site} was changed', { site }),
      text: [
        t('The account {handle} on {site} no longer uses this address.', { handle: old.handle, site }),
        t('If that was not you, undo it within a week:'),
        link,
      ],
      goodForMs,
    }));
    return true;
  });
}

/** Without a mail, and with all links: the address may be a thief's. */
export function forgetAddress(database: Database, userId: UserId): Promise<void> {
  return database.transaction({}, async (session) => {
    await lockAddress(session, userId);
    await storeAddress(session, userId, null);
    await dropLinks(session, userId, ['confirm', 'reset', 'undo']);
  });
}

/** Brings the address of the link back. Returns the token for a new password, or undefined if the link was used meanwhile. */
export function restoreAddress({ database, random }: NetworkServices, undo: Link): Promise<string | undefined> {
  const { userId } = undo;
  return database.transaction({}, async (session) => {
    await lockAddress(session, userId);
    if (!(await takeLink(session, undo))) return undefined;
    await storeAddress(session, userId, undo.recipient);
    await dropLinks(session, userId, ['confirm', 'reset']);
    // A thief who changed the address twice holds an undo too. The earlier one wins, whichever is used first.
    await dropLinks(session, userId, ['undo'], undo);
    return (await makeLink(session, random, { purpose: 'reset', userId, goodForMs: limits.resetLinkMs }))?.token;
  });
}
