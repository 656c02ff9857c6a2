import { unescape } from 'node:querystring';
import { hasCode } from '../../../gateway/errors.ts';
import { getPost, getPostByUrl } from '../../content/posts/service/read.ts';
import { getUser } from '../../identity/accounts/service/profile.ts';
import type { Context } from '../../model/context.ts';
import type { Resolved } from '../../model/ports/fediverse.ts';
import { getUserByKey } from '../../identity/handles/service/by-key.ts';

/**
 * Finds the user or post that an address or a URL names. Other servers are contacted only for a logged-in viewer.
 * @throws RATE_LIMITED, or BAD_USER_INPUT if the other server is blocked or does not respond.
 */
export async function resolveReference(context: Context, text: string): Promise<Resolved> {
  const { fediverse } = context.services;
  const known = await findKnownReference(context, text.trim());
  if (!fediverse || context.viewerId === null) return known;
  // A known address is looked up again, because it may have passed to a new account.
  const fetched = await fediverse.resolve(context, text).catch((error: unknown) => {
    if (known.user && isLookupFailure(error)) return known;
    throw error;
  });
  return (fetched.user ?? fetched.post) ? fetched : known;
}

export const isLookupFailure = (error: unknown): boolean => hasCode(error, 'BAD_USER_INPUT') || hasCode(error, 'RATE_LIMITED');

/** Accepts a handle or a URL of this site, and contacts no other server. */
export async function findKnownReference(context: Context, text: string): Promise<Resolved> {
  const { publicUrl } = context.clientInfo;
  const findUser = async (handle: string): Promise<Resolved> => ({ user: (await getUser(context, { handle })) ?? undefined });
  if (!text.startsWith(`${publicUrl}/`)) return findUser(text);
  const path = text.slice(publicUrl.length).split(/[?#]/, 1)[0]!.replace(/\/$/, '');
  const [, prefix, name] = /^\/(@|users\/)([^/]+)$/.exec(path) ?? [];
  if (name) return prefix === '@' ? findUser(unescape(name)) : { user: (await getUserByKey(context, name)) ?? undefined };
  const [, id] = /^\/objects\/(.+)/.exec(path) ?? [];
  return { post: (await (id ? getPost(context, { id }) : getPostByUrl(context, { url: path }))) ?? undefined };
}
