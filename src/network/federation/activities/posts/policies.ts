import { isDeepStrictEqual } from 'node:util';
import { userIdOf, type UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { InteractionPolicy, InteractionRule } from '../../../content/interaction-policies/policy.ts';
import { findInteractionPolicy } from '../../../content/interaction-policies/queries.ts';
import { setQuotePolicy } from '../../../content/quotes/policy-service.ts';
import { quotePolicyOf } from '../../../content/quotes/policy.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findActor } from '../../stores/actors/queries.ts';
import { publicCollection } from '../../protocol/document.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import type { StatedRule } from '../../protocol/vocabulary/interaction-policy.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';

/** A new policy comes as an Update that is no edit. */
export async function updatePolicies(services: FederatingServices, author: RemoteActor, post: PostRow, note: Note): Promise<void> {
  if ((note.details.remote.updatedAt ?? 0) < (post.remote?.updatedAt ?? 0)) return;
  if (quotePolicyOf(post) !== note.quotePolicy)
    await setQuotePolicy(remoteContext(services, author), { id: post.id, policy: note.quotePolicy });
  await storeInteractionPolicy(services, author, post.id, note, await findInteractionPolicy(services.database, post.id));
}

export async function storeInteractionPolicy(
  services: FederatingServices,
  author: RemoteActor,
  postId: PostId,
  { interactionPolicy }: Note,
  stored: InteractionPolicy = {},
): Promise<void> {
  if (interactionPolicy === undefined) return;
  const rules = Object.entries(interactionPolicy).map(async ([name, rule]) => [name, await resolveRule(services, author, rule)] as const);
  const policy: InteractionPolicy = Object.fromEntries(await Promise.all(rules));
  if (isDeepStrictEqual(policy, stored)) return;
  await sendCommand(remoteContext(services, author), { type: 'SetInteractionPolicy', postId, policy }, null);
  // The replies that are stored next must meet the policy.
  await waitForLogTail(services);
}

/** Other servers cannot check who is in a collection, so its members need an approval even if it is automatic. */
async function resolveRule(services: FederatingServices, author: RemoteActor, { automatic, manual }: StatedRule): Promise<InteractionRule> {
  const groups = [
    ['everybody', publicCollection],
    ['followers', author.followersUri],
    ['following', `${author.uri}/following`],
  ] as const;
  const named = groups.flatMap(([group, uri]) => ([...automatic, ...manual].some((each) => each === uri) ? group : []));
  return { allowed: await findUsers(services, automatic), onRequest: [...named, ...(await findUsers(services, manual))] };
}

async function findUsers({ federation, database, namespace }: FederatingServices, uris: readonly string[]): Promise<UserId[]> {
  const find = async (uri: string): Promise<UserId | undefined> => {
    const key = parseActorUri(federation.origin, uri);
    return key ? userIdOf(key, namespace) : (await findActor(database, uri))?.userId;
  };
  return (await Promise.all(uris.map(find))).filter((id) => id !== undefined);
}
