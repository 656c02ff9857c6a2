import { ECDH } from 'node:crypto';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import type { Context } from '../../model/context.ts';
import type { Result } from '../../model/result.ts';
import { beginCollecting } from './collect.ts';
import { parseEndpoint } from './endpoint.ts';
import {
  deleteSubscription,
  saveSubscription,
  findAppSubscription,
  saveSealedToken,
  type Subscription,
  type AppSubscription,
} from './subscriptions.ts';

type Input = Omit<Subscription, 'language' | 'site'> & { readonly language?: string | null };

/**
 * Replaces the session's earlier subscription.
 * @throws BAD_USER_INPUT
 */
export async function subscribeToPush(context: Context, input: Input): Promise<Result> {
  const { services, clientInfo } = context;
  const sessionId = sessionIdOf(context);
  const endpoint = parseEndpoint(input.endpoint, services.webPush.ownServices)?.href;
  if (!endpoint)
    throw badUserInput(
      'The push endpoint must be an HTTPS URL with a public host name. Operators can allow other hosts with --push-services.',
    );
  if (!hasKeys(input))
    throw badUserInput('"p256dh" must be a P-256 public key and "auth" must be 16 bytes, both in base64url without padding.');
  const language = languageOfTag(input.language ?? '') ?? 'en';
  await beginCollecting(services.database, await services.logTail());
  await saveSubscription(services.database, sessionId, { ...input, endpoint, language, site: clientInfo.publicUrl });
  services.webPush.wake();
  return { ok: true };
}

export async function unsubscribeFromPush(context: Context): Promise<Result> {
  await deleteSubscription(context.services.database, sessionIdOf(context));
  return { ok: true };
}

export function getPushKey(context: Context): Promise<string> {
  viewerOf(context);
  return context.services.webPush.publicKey();
}

export function getAppSubscription(context: Context): Promise<AppSubscription | undefined> {
  return findAppSubscription(context.services.database, sessionIdOf(context));
}

export function replaceSealedToken(context: Context, sealedToken: string): Promise<void> {
  return saveSealedToken(context.services.database, sessionIdOf(context), sealedToken);
}

function sessionIdOf(context: Context): string {
  viewerOf(context);
  if (context.hasServerKey) throw badUserInput('A Web Push subscription belongs to a session. Use a user token instead of a server key.');
  return context.session!.sessionId;
}

function hasKeys({ p256dh, auth }: Input): boolean {
  if (!/^[\w-]{87}$/.test(p256dh) || !/^[\w-]{22}$/.test(auth)) return false;
  try {
    ECDH.convertKey(p256dh, 'prime256v1', 'base64url');
    return true;
  } catch {
    return false;
  }
}
