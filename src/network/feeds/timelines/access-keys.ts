import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel, type PostChannel } from '../../model/values/channel.ts';

// The indexes of words and hashtags in channels file each post under an access key. A private channel has its own key, and all open channels
// share one. A query asks only for the viewer's keys, so it never reads the posts of other private channels, however many of them match.
//
// A key only narrows a query. It says nothing about bans or suspensions, so each post that is found must still pass a rule from channel-rule.ts.

const openKey = '00000000-0000-0000-0000-000000000000';

export const accessKeyOf = ({ id, open }: PostChannel): string => (open ? openKey : id);

/** `accessKeyOf` as text, for a row of `posts` that is in a channel. */
export const accessKeySql = (post: string): string =>
  `case when ${post}.in_open_channel then '${openKey}' else ${post}.channel_id::text end`;

/** An SQL array of the viewer's keys. It also has the ids of their open channels, because leaving those out would cost more than it saves. */
export const accessKeysOf = (viewer: UserSql): string =>
  `('${openKey}'::uuid || array(select followee from ${live}.follows where follower = ${viewer} and ${isChannel('followee')}))`;
