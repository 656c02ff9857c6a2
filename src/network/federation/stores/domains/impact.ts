import type { DomainRules } from './rules.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { isStricter } from '../../../../text/domain-rule.ts';
import { live } from '../../../model/sql/live-schema.ts';

/** The known accounts that a change suspends or limits, and their follows from and to local users. */
export interface Impact {
  readonly accounts: number;
  readonly incomingFollows: number;
  readonly outgoingFollows: number;
}

const accounts = `${live}.remote_actors join ${live}.users on users.id = user_id`;

export async function measureImpact(db: Queryable, before: DomainRules, after: DomainRules): Promise<Impact> {
  const groups = await db.query<{ server: string; host: string }>({ text: `select distinct server, host from ${accounts}` });
  const affected = groups.filter(({ server, host }) => isStricter(after.measureFor(server, host), before.measureFor(server, host)));
  const [impact] = await db.query<Impact>({
    text: `with affected as (select user_id from ${accounts} join json_to_recordset($1) as wanted (server text, host text) using (server, host))
      select (select count(*) from affected)::int as accounts,
        (select count(*) from affected join ${live}.follows on follower = user_id)::int as "incomingFollows",
        (select count(*) from affected join ${live}.follows on followee = user_id)::int as "outgoingFollows"`,
    values: [JSON.stringify(affected)],
  });
  return impact!;
}
