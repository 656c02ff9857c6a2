import DataLoader from 'dataloader';
import type { UserId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { type Position, unpackPosition } from '../../../../events/position.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';

interface Followed {
  readonly kind: string;
  readonly actor: { readonly id: UserId };
  readonly position: Position;
}

/** Whether the notification is the follow with which a new member's account was created, from the recipient's invitation. */
export async function isArrival({ loaders, services }: Context, { kind, actor, position }: Followed): Promise<boolean> {
  if (kind !== 'FOLLOW' && kind !== 'FOLLOW_REQUEST') return false;
  const read = async (ids: readonly UserId[]) => {
    const text = `select user_id as id, place from ${live}.inviters where user_id = any($1::uuid[])`;
    const found = await services.database.query<{ id: UserId; place: string }>({ name: 'arrivals', text, values: [plainArray(ids)] });
    return ids.map((id) => found.find((row) => row.id === id)?.place ?? null);
  };
  const place = await loaders.once('arrivals', () => new DataLoader(read)).load(actor.id);
  return place !== null && unpackPosition(services.logId, place).commit === position.commit;
}
