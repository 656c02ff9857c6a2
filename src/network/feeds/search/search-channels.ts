import type { LogId, UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { channelListSql, type ChannelList } from '../../content/channels/queries.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { rankedResultsMax, selectWithCheckpoint, toRankedResults, type RankedResults } from './queries.ts';
import { prefixQuery } from './search-users.ts';
import { channelNameWordsSql } from './tables.ts';

interface ChannelSearch {
  readonly words: readonly string[];
  /** The channels that the viewer sees without being involved. */
  readonly list: Extract<ChannelList, 'listed' | 'all'>;
}

/** Besides the viewer's own channels, this many matches are ranked. */
const candidatesMax = 1_000;

const isMatch = `${channelNameWordsSql} @@ $1::tsquery`;

/** `$3` is the viewer, as the lists expect. Hidden channels are left out before any limit, so that they cannot affect the result. */
const ranking = (list: ChannelList): string => `
  with own as materialized (
    select id from (${channelListSql.joined} union all ${channelListSql.invited}) involved
    where (select ${isMatch} from ${live}.channel_names where channel_id = involved.id)),
  matches as materialized (select channel_id as id from ${live}.channel_names where ${isMatch}),
  others as materialized (
    select id from matches where exists (select from (${channelListSql[list]}) shown where shown.id = matches.id offset 0) limit ${candidatesMax})
  ${selectWithCheckpoint} left join (
    select id, id in (table own) as is_own, (select name from ${live}.channels where channels.id = found.id)
    from (table own union table others) found where not ${isInactive('found.id')} order by is_own desc, name, id limit $2
  ) rows on true order by is_own desc, name, id`;

/** Finds the active channels whose name has a prefix match for each of `words`. */
export async function searchChannels(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  { words, list }: ChannelSearch,
): Promise<RankedResults<UserId>> {
  const found = await db.query<{ read_at: string | null; id: UserId | null }>({
    name: `found-channels ${list}`,
    text: ranking(list),
    values: [words.length === 0 ? null : prefixQuery(words), rankedResultsMax, viewer],
  });
  return toRankedResults(logId, found, ({ id }) => (id === null ? [] : [id]));
}
