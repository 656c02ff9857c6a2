import { limits } from '../../../../config/limits.ts';
import type { Context } from '../../../model/context.ts';
import type { Backfill, Fediverse } from '../../../model/ports/fediverse.ts';
import { backfillProfile, backfillThread } from '../fetches/backfill.ts';
import { MinuteCounter } from '../../server/minute-counter.ts';
import { isFederating, type FederatingServices } from '../../server/services.ts';

/** Starts backfills for the members who read remote threads and profiles. */
export function createBackfills(services: FederatingServices): Pick<Fediverse, 'backfillThread' | 'backfillProfile'> {
  const started = new MinuteCounter(services.clock, limits.backfillsPerMinuteMax);

  async function forMember({ viewerId, isRemoteViewer }: Context, start: (admit: () => boolean) => Promise<Backfill | null>) {
    if (viewerId === null || isRemoteViewer || !isFederating(services)) return null;
    return start(() => started.add(viewerId) <= limits.backfillsPerMinuteMax).catch(() => null);
  }

  return {
    async backfillThread(context, { id, author, remote, restrictedTo }) {
      if (!remote || restrictedTo) return null;
      return forMember(context, (admit) => backfillThread(services, { id, userId: author.id, uri: remote.uri }, admit));
    },
    async backfillProfile(context, { id, remote }, wantsOlder) {
      return remote ? forMember(context, (admit) => backfillProfile(services, { userId: id, uri: remote.uri }, wantsOlder, admit)) : null;
    },
  };
}
