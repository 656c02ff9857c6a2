import { clientSubnet } from '../../../gateway/attempts/client-network.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import { nearestLanguage, parseRecipient } from '../../instance/mail/recipient.ts';
import type { Context } from '../../model/context.ts';
import { waitForLogTail, waitForPosition } from '../../model/read-your-writes.ts';
import { fail, type Result, type Success } from '../../model/result.ts';
import { loadViewer } from '../../model/viewer.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import { requireReauthentication } from '../accounts/reauthentication.ts';
import { findLoginMethodsUpTo } from '../accounts/queries.ts';
import { noPassword } from '../accounts/login-methods.ts';
import { sendConfirmationLink, replaceAddress, restoreAddress } from './confirm.ts';
import { deleteLinks, findLink, findOpenLinks, type Link } from './links.ts';
import { lockAddress, recordAddress, storeAddress } from './outbox.ts';
import { findAddress } from './queries.ts';

interface ChangeEmailInput {
  readonly address: string;
  readonly language?: string | null;
  readonly password?: string | null;
}

const done: Success = { ok: true };
const linkInvalid = fail('link-invalid', 'token');

export async function getEmail(context: Context): ReturnType<typeof findAddress> {
  const viewerId = viewerOf(context);
  await waitForLogTail(context.services);
  return findAddress(context.services.database, viewerId);
}

/** The viewer's links that can still be used. */
export function listOwnLinks(context: Context, purpose: 'confirm' | 'undo'): Promise<Link[]> {
  return findOpenLinks(context.services, viewerOf(context), purpose);
}

/** Anyone who has the token may see what it is for. */
export async function getAccountLink({ services }: Context, token: string): Promise<Link | undefined> {
  await waitForLogTail(services);
  const link = await findLink(services, token);
  return link?.outdated ? undefined : link;
}

export async function changeEmail(context: Context, input: ChangeEmailInput): Promise<Result> {
  const { services, clientInfo } = context;
  const viewer = await loadViewer({ ...context, viewerId: viewerOf(context) });
  const recipient = parseRecipient(input.address, input.language);
  if (viewer === null) return fail('account-suspended');
  if (!services.mail.enabled) return fail('no-mail');
  const failure = await requireReauthentication(context, input.password);
  if (failure) return failure;
  enforceAttemptLimit(await consumeMailQuota(services, 'requests of client', clientSubnet(clientInfo.address)));
  await sendConfirmationLink(services, viewer, recipient);
  return done;
}

export async function cancelEmailChange(context: Context): Promise<Result> {
  await deleteLinks(context.services.database, viewerOf(context), ['confirm']);
  return done;
}

export async function confirmEmail({ services }: Context, input: { readonly token: string }): Promise<Result> {
  await waitForLogTail(services);
  const link = await findLink(services, input.token);
  if (link?.purpose !== 'confirm' || link.outdated) return linkInvalid;
  return (await replaceAddress(services, link.userId, link)) ? done : linkInvalid;
}

export async function removeEmail(context: Context, input: Pick<ChangeEmailInput, 'password'>): Promise<Result> {
  const viewerId = viewerOf(context);
  const failure = await requireReauthentication(context, input.password);
  if (failure) return failure;
  await waitForLogTail(context.services);
  await replaceAddress(context.services, viewerId, null);
  return done;
}

export async function undoEmailChange(
  context: Context,
  input: { readonly token: string },
): Promise<Result<{ readonly resetToken: string }>> {
  const { services } = context;
  await waitForLogTail(services);
  const link = await findLink(services, input.token);
  if (link?.purpose !== 'undo') return linkInvalid;
  const older = await findLoginMethodsUpTo(services.database, link.userId, link.place);
  // Do this first, so that the link remains valid if it fails. The password is removed too, or an attacker could log in again before a new
  // one is set.
  const reset = await sendCommand(context, { type: 'ResetWaysIn', passwordHash: noPassword, ...older }, null, link.userId);
  if (!reset.accepted) return fail(reset.rejection);
  await services.sessions.endAll(link.userId, reset.position);
  await waitForPosition(services, ['network'], reset.position);
  const resetToken = await restoreAddress(services, link);
  return resetToken === undefined ? linkInvalid : { ...done, resetToken };
}

export async function setEmailLanguage(context: Context, input: { readonly language: string }): Promise<Result> {
  const { services } = context;
  const language = nearestLanguage(input.language);
  const owner = await getEmail(context);
  if (owner === undefined || owner.language === language) return done;
  const { userId } = owner;
  enforceAttemptLimit(await consumeMailQuota(services, 'language changes of user', userId));
  await services.database.transaction({}, async (db) => {
    await lockAddress(db, userId);
    const current = await findAddress(db, userId);
    if (current) await storeAddress(db, userId, { ...current, language });
  });
  await recordAddress(services, userId);
  return done;
}
