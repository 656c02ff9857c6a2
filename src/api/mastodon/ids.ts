import { hash } from 'node:crypto';
import { viewerOf } from '../../gateway/context.ts';
import type { UserId } from '../../events/ids.ts';
import { numberOf, placeText, positionOf, positionOfNumber } from '../../events/position.ts';
import type { Context } from '../../network/model/context.ts';
import { live } from '../../network/model/live-schema.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { asEntry } from '../../network/model/rows.ts';
import type { PostRow, UserRow } from '../../network/model/rows.ts';
import type { Call } from './route.ts';
import { found } from './transport/refusal.ts';

// Apps take ids for 64-bit numbers, and sort by them. So each has 18 digits, made of a place in the log. SQL here only translates: the loaders say who sees what.

export const numberOfPlace = (place: string, { services }: Context): string => numberOf(positionOf(services.logId, place));

const start = 10n ** 17n;
const hexDigits = 14;

/** For what has a random id and no place. 56 bits of it are enough, since it is looked for among those of one owner. */
export function numberOfHex(id: string): string {
  return String(start + BigInt(`0x${id.replaceAll('-', '').slice(0, hexDigits)}`));
}

export const numberOfText = (text: string): string => numberOfHex(hash('sha256', text));

/** What such an id begins with. */
export function hexOfNumber(number: string): string | undefined {
  return /^1\d{17}$/.test(number) ? (BigInt(number) - start).toString(16).padStart(hexDigits, '0') : undefined;
}

export async function userAt(number: string, context: Context): Promise<UserRow | null> {
  const user = await rowAt<{ id: UserId }>(number, context, 'user-at', `select id from ${live}.users where place = $1`);
  return user ? context.loaders.users.load(user.id) : null;
}

/** For blocking, reporting and the like. A suspended or deleted account has an empty profile, and the use case decides whether it applies. */
export async function anyUserAt(number: string, context: Context): Promise<UserRow | null> {
  const select = `select id, handle, created_at::float8 as "createdAt" from ${live}.users where place = $1`;
  const user = await rowAt<Pick<UserRow, 'id' | 'handle' | 'createdAt'>>(number, context, 'any-user-at', select);
  if (user === undefined) return null;
  return (await context.loaders.users.load(user.id)) ?? { ...user, name: '', bio: '', postCount: 0, followerCount: 0, followingCount: 0 };
}

/** A post, or a repost of it. */
export async function entryAt(number: string, context: Context): Promise<PostRow | null> {
  const { loaders, viewerId } = context;
  const select = `select id, null::uuid as by from ${live}.posts where place = $1 union all select post_id, user_id from ${live}.reposts where place = $1`;
  const entry = await rowAt<{ id: PostId; by: UserId | null }>(number, context, 'entry-at', select);
  const post = entry ? await loaders.posts.load(entry.id) : null;
  if (!post || !entry?.by) return post;
  const [user, relation] = await Promise.all([loaders.users.load(entry.by), viewerId && loaders.relations.load(entry.by)]);
  if (!user || relation?.blocks || relation?.blockedBy) return null;
  return asEntry(post, entry.position, entry.by);
}

/** Of a repost its original. */
export async function postAt(number: string, context: Context): Promise<PostRow | null> {
  const entry = await entryAt(number, context);
  return entry && context.loaders.posts.load(entry.id);
}

/** What the path names. @throws {Refusal} */
export const userIn = async ({ params, context }: Call) => found(await userAt(params.required('id'), context));
export const postIn = async ({ params, context }: Call) => found(await postAt(params.required('id'), context));

export async function positionOfOwnRepost(post: PostId, context: Context) {
  const { database, logId } = context.services;
  const text = `select place from ${live}.reposts where user_id = $1 and post_id = $2`;
  const [repost] = await database.query<{ place: string }>({ name: 'own-repost', text, values: [viewerOf(context), post] });
  return repost && positionOf(logId, repost.place);
}

async function rowAt<Row extends object>(number: string, { services }: Context, name: string, text: string) {
  const position = positionOfNumber(services.logId, number);
  if (position === undefined) return undefined;
  const [row] = await services.database.query<Row>({ name, text, values: [placeText(position)] });
  return row && { ...row, position };
}
