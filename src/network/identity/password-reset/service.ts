import { parseEmailAddress } from '../../../config/addresses/mail-address.ts';
import { nameIdOf } from '../../../events/ids.ts';
import { readHolder } from '../../model/handle-holders.ts';
import { unpackPosition } from '../../../events/position.ts';
import { clientSubnet } from '../../../gateway/attempts/client-network.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { isLongEnough } from '../../../gateway/sessions/passwords.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import type { Context } from '../../model/context.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { waitForLogTail, waitForPosition } from '../../model/read-your-writes.ts';
import { fail, type Result } from '../../model/result.ts';
import { checkStorable } from '../../model/values/storable.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import { openSession, type SessionResult } from '../accounts/open-session.ts';
import { findCredentials, type Credentials } from '../accounts/queries.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { revokeUndoLinks } from '../email/confirm.ts';
import { findLink, consumeLink, type Link } from '../email/links.ts';
import { findAddresses, findByAddress } from '../email/queries.ts';
import { mailResetLinks } from './by-mail.ts';

export async function requestPasswordReset({ services, clientInfo }: Context, input: { readonly account: string }): Promise<Result> {
  const { database, mail, namespace } = services;
  const address = parseEmailAddress(input.account);
  const handle = address === undefined ? parseHandleInput(input.account) : undefined;
  if (!address && !handle) throw badUserInput(serverMessage('error.usernameOrEmailRequired'));
  if (!mail.enabled) return fail('no-mail');
  enforceAttemptLimit(await consumeMailQuota(services, 'requests of client', clientSubnet(clientInfo.address)));
  // A read model that is being rebuilt contains former addresses.
  await waitForLogTail(services);
  mail.inBackground(async () => {
    const userId = handle && (await readHolder(database, nameIdOf(handle, namespace)));
    const owners = await (address ? findByAddress(database, address) : findAddresses(database, userId ? [userId] : []));
    await mailResetLinks(services, owners);
  });
  return { ok: true };
}

export async function resetPassword(
  context: Context,
  input: { readonly token: string; readonly password: string },
): Promise<SessionResult> {
  const { services } = context;
  checkStorable(input.password, 'password');
  if (!isLongEnough(input.password)) return fail('password-too-short', 'password');
  await waitForLogTail(services);
  const link = await findLink(services, input.token);
  const credentials = link?.purpose === 'reset' && (await redeemResetLink(context, link, input.password));
  if (!link || !credentials) return fail('link-invalid', 'token');

  const { userId } = link;
  await sendSecurityNotice(services, userId, { kind: 'password-reset' });
  const { sessionsValidFrom } = credentials;
  return { ok: true, position: unpackPosition(services.logId, sessionsValidFrom), ...openSession(context, userId, sessionsValidFrom) };
}

/**
 * The command id is derived from the link, which is deleted only afterward. A link therefore changes the password once, even across
 * gateways and crashes.
 *
 * Returns null unless `password` is now the user's password. This check is needed because the actor accepts a repeated command id with any
 * password.
 */
async function redeemResetLink(context: Context, link: Link, password: string): Promise<Credentials | null> {
  const { services } = context;
  const passwordHash = await services.passwords.hash(password);
  if (!link.outdated) {
    // Only an operator's link revokes undo links. After a reset with a moderator's link, they let the owner take the account back.
    if (link.issuerRole === 'OPERATOR') await revokeUndoLinks(services, link.userId);
    const result = await sendCommand(context, { type: 'ChangePassword', passwordHash }, `reset-${link.hash}`, link.userId);
    if (!result.accepted) return null;
    await services.sessions.endAll(link.userId, result.position);
    await waitForPosition(services, ['network'], result.position);
  }
  const credentials = await findCredentials(services.database, link.userId);
  const wasConsumed = await consumeLink(services.database, link);
  if (credentials === null || credentials.passwordHash === passwordHash) return credentials;
  // A retry of an interrupted request succeeds. Each link allows only one such password check, so it cannot be used for guessing.
  return wasConsumed && (await services.passwords.verify(password, credentials.passwordHash)) ? credentials : null;
}
