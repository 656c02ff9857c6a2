import { nameIdOf } from '../../../events/ids.ts';
import { pageRange } from '../../../gateway/connections.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { revealsMembers } from '../../identity/privacy/listing.ts';
import { findSuggestions, type Suggestion } from './queries.ts';

export async function listSuggestions(context: Context, args: { readonly first: number | null } & AtLeast): Promise<Suggestion[]> {
  const { database, logId, clock, namespace, suggested = [] } = context.services;
  const { count } = pageRange(args, 'suggestions', logId);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return findSuggestions(database, context.viewerId, {
    count,
    chosen: suggested.map((handle) => nameIdOf(handle, namespace)),
    includesNewMembers: context.viewerId !== null && revealsMembers(context),
    now: clock.now(),
  });
}
