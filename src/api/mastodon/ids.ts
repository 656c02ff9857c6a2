import { toNumericId, unpackPosition, parseNumericId } from '../../events/position.ts';
import type { Context } from '../../network/model/context.ts';
import type { PostRow } from '../../network/model/post-row.ts';
import type { UserRow } from '../../network/model/user-row.ts';
import type { Call } from './route.ts';
import { orNotFound } from './transport/errors.ts';
import type { Position } from '../../events/position.ts';
import { getEntryAt } from '../../network/content/posts/service/positions.ts';
import { getAnyUserAt, getUserAt } from '../../network/identity/accounts/by-position.ts';

// Apps treat ids as 64-bit numbers and sort by them, so an id is a log position written as 18 digits.

export const numberOfPlace = (place: string, { services }: Context): string => toNumericId(unpackPosition(services.logId, place));

export const userAt = byNumber(getUserAt);
/** Also finds suspended and deleted accounts. */
export const anyUserAt = byNumber(getAnyUserAt);
/** A post, or a repost of it. */
export const entryAt = byNumber(getEntryAt);

/** The id of a repost resolves to the original post. */
export async function postAt(number: string, context: Context): Promise<PostRow | null> {
  const entry = await entryAt(number, context);
  return entry && context.loaders.posts.load(entry.id);
}

/** Loads the entity in the route's `:id` parameter. @throws {MastodonError} */
export const requireUser = async ({ params, context }: Call): Promise<UserRow> => orNotFound(await userAt(params.required('id'), context));
export const requirePost = async ({ params, context }: Call): Promise<PostRow> => orNotFound(await postAt(params.required('id'), context));

function byNumber<Row>(get: (context: Context, position: Position) => Promise<Row | null>) {
  return async (number: string, context: Context): Promise<Row | null> => {
    const position = parseNumericId(context.services.logId, number);
    return position ? get(context, position) : null;
  };
}
