import { parseUserId, type UserId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { readEventAt } from '../../../model/read-event.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';
import { listRenamePlaces } from '../queries.ts';

export interface HandleChange {
  readonly at: number;
  readonly from: string | null;
  readonly to: string | null;
  readonly madeBy: 'MEMBER' | 'OPERATOR' | 'SERVER_KEY';
  readonly operator: string | null;
}

/** For staff only. It reads the log, which has forgotten handles until they are erased. */
export async function listHandleChanges(context: Context, userId: UserId): Promise<HandleChange[]> {
  const { services, loaders } = context;
  const places = await listRenamePlaces(services.database, userId);
  const events = await Promise.all(places.map((place) => readEventAt(services, place)));
  return Promise.all(
    events
      .filter((event) => event?.type === 'HandleChanged')
      .map(async ({ time, former, handle, by }): Promise<HandleChange> => {
        const madeBy = by === undefined || by === userId ? 'MEMBER' : by === serverKeyModerator ? 'SERVER_KEY' : 'OPERATOR';
        const operatorId = madeBy === 'OPERATOR' ? parseUserId(by!) : undefined;
        const operator = operatorId && (await loaders.users.load(operatorId));
        return { at: time, from: former || null, to: handle || null, madeBy, operator: operator?.handle ?? null };
      }),
  );
}
