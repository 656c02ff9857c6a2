import type { Position } from '../../events/position.ts';
import type { Context } from '../../network/model/context.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import type { Call } from './route.ts';
import { orNotFound } from './transport/errors.ts';
import { getEntryAt } from '../../network/content/posts/service/positions.ts';
import { getAnyUserAt, getUserAt } from '../../network/identity/accounts/by-position.ts';

// Apps treat ids as 64-bit numbers and sort by them, so an id is a log position written as 18 digits.

export const packedPositionToNumericId = (place: string, { services }: Context): string => services.numericIds.formatPlace(place);

export const findUserByNumericId = byNumericId(getUserAt);
/** Also finds suspended and deleted accounts. */
export const findAnyUserByNumericId = byNumericId(getAnyUserAt);
/** A post, or a repost of it. */
export const findEntryByNumericId = byNumericId(getEntryAt);

/** The id of a repost resolves to the original post. */
export async function findPostByNumericId(numericId: string, context: Context): Promise<PostRow | null> {
  const entry = await findEntryByNumericId(numericId, context);
  return entry && context.loaders.posts.load(entry.id);
}

/**
 * Loads the entity in the route's `:id` parameter.
 * @throws {MastodonError}
 */
export const requireUser = async ({ params, context }: Call): Promise<UserRow> =>
  orNotFound(await findUserByNumericId(params.required('id'), context));
export const requirePost = async ({ params, context }: Call): Promise<PostRow> =>
  orNotFound(await findPostByNumericId(params.required('id'), context));

function byNumericId<Row>(get: (context: Context, position: Position) => Promise<Row | null>) {
  return async (numericId: string, context: Context): Promise<Row | null> => {
    const position = context.services.numericIds.parse(numericId);
    return position ? get(context, position) : null;
  };
}
