import { hash } from 'node:crypto';
import type { Handle } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// An external id belongs to one account, but each account has its own actor. Requests therefore first agree on the account: the first one
// stores its choice among the challenges, and all of them send their command to that actor, which accepts only one. Unlike a lock, this
// makes nobody wait for a gateway that has crashed, because the next request finishes its work.

export interface Reservation {
  readonly handle: Handle;
  readonly action: 'create' | 'link';
}

/** Well above the time that waiting for the read model and sending a command can take. Every request extends it. */
const reservationMs = 10 * 60_000;

/** Returns the reservation that applies, which is `wanted` unless another request was first. */
export async function reserve(db: Queryable, externalId: string, wanted: Reservation): Promise<Reservation> {
  const [row] = await db.query<{ content: string }>({
    name: 'reserve external id',
    text: `insert into starling.challenges as held values ($1, $1, now() + interval '${reservationMs} milliseconds', $2)
      on conflict (key) do update
        set expires_at = excluded.expires_at, content = case when held.expires_at > now() then held.content else excluded.content end
      returning content`,
    values: [keyOf(externalId), JSON.stringify(wanted)],
  });
  return JSON.parse(row!.content) as Reservation;
}

/** Call this only once the read model shows the outcome of the reservation's command. */
export async function release(db: Queryable, externalId: string, reservation: Reservation): Promise<void> {
  await db.query({
    name: 'release external id',
    text: 'delete from starling.challenges where key = $1 and content = $2',
    values: [keyOf(externalId), JSON.stringify(reservation)],
  });
}

const keyOf = (externalId: string): Buffer => hash('sha256', `external id ${externalId}`, 'buffer');
