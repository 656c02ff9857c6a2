import { limits } from '../../../../config/limits.ts';
import { nameIdOf } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { settlesWithin } from '../../../../platform/clock.ts';
import { hostOfHandle, normalizeAddress } from '../../../../text/addresses.ts';
import type { Context } from '../../../model/context.ts';
import type { Fediverse, Resolved } from '../../../model/ports/fediverse.ts';
import { findPost } from '../../../model/lookups.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { resolveAddress } from '../../stores/actors/resolve.ts';
import { storeActor } from '../../stores/actors/store.ts';
import { fetchProfile } from '../fetches/backfill.ts';
import { createBudget, storeFetched } from '../fetches/fetch-post.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { hostOf, isUri, uriOf } from '../../protocol/document.ts';
import { MinuteCounter } from '../../server/minute-counter.ts';
import { isFederating, type FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure, isTemporary } from '../../delivery/tasks/task.ts';
import { isActor } from '../../stores/actors/document.ts';
import { createBackfills } from './backfills.ts';
import { parseGroupAddress, resolveGroupAddress } from './groups.ts';
import { fetchDocumentOfPage } from '../../protocol/alternate.ts';

/** How long a post or a message waits for an unknown address. The lookup itself continues. */
const accountWaitMs = 5_000;

/** Looks things up on other servers for local users. */
export function createLookups(services: FederatingServices): Fediverse {
  const { clock } = services;
  const lookups = new MinuteCounter(clock, limits.lookupsPerMinuteMax);
  const admit = (context: Context): boolean => lookups.add(viewerOf(context)) <= limits.lookupsPerMinuteMax;

  return {
    ...createBackfills(services),

    async resolve(context, text) {
      const group = parseGroupAddress(text);
      const wanted = group ?? normalizeAddress(text) ?? uriOf(text.trim());
      if (wanted === undefined || !isFederating(services)) return {};
      const host = isUri(wanted) ? hostOf(wanted) : hostOfHandle(wanted)!;
      if (host === hostOf(services.federation.origin)) return {};
      if (!services.federation.domains.allows(host)) throw badUserInput(serverMessage('error.domainBlocked', { host }));
      if (!admit(context)) throw apiError('RATE_LIMITED', undefined, { retryAfterMs: 60_000 });
      return lookUp(services, context, wanted, group !== undefined).catch((error: unknown) => {
        if (isTemporary(error)) throw badUserInput(serverMessage('error.serverUnreachable', { host }));
        return ignoreFetchFailure(error) ?? {};
      });
    },

    async findAccount(context, handle) {
      const known = await context.loaders.users.load(nameIdOf(handle, services.namespace));
      if (known || !isFederating(services) || !admit(context)) return known ?? undefined;
      const resolving = resolveAddress(services, handle).catch(ignoreFetchFailure);
      resolving.catch(() => undefined);
      const actor = (await settlesWithin(accountWaitMs, resolving, clock)) ? await resolving : undefined;
      return actor && loadAccount(context, actor);
    },
  };
}

async function lookUp(services: FederatingServices, context: Context, wanted: string, isGroup: boolean): Promise<Resolved> {
  async function toUser(actor: RemoteActor): Promise<Resolved> {
    await fetchProfile(services, actor);
    return { user: await loadAccount(context, actor) };
  }
  if (!isUri(wanted)) return toUser(await (isGroup ? resolveGroupAddress : resolveAddress)(services, wanted));
  const known = await findObject(services, wanted);
  if (known) return { post: await findPost(known.id, context) };
  const document = await fetchDocumentOfPage(services.federation.client, wanted);
  if (isActor(document)) return toUser(await storeActor(services, document));
  const id = await storeFetched(services, document, createBudget(true));
  return { post: id && (await findPost(id, context)) };
}

async function loadAccount({ loaders }: Context, { userId }: RemoteActor): Promise<UserRow | undefined> {
  return (await loaders.users.clear(userId).load(userId)) ?? undefined;
}
