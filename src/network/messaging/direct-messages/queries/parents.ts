import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { canViewPost } from '../../../visibility/sql.ts';
import type { MessageRow } from './messages.ts';
import { isReadable } from './rules.ts';

/** A message or a post. */
export interface MessageParent {
  readonly place: string;
  readonly authorId: UserId;
}

const readable = `select delivery.place, delivery.sender from ${live}.deliveries delivery where delivery.user_id = $1 and ${isReadable}`;

const select = `
  select (
    select json_build_object('place', place::text, 'authorId', sender) from (
      (${readable} and wanted.parent is null and delivery.conversation = wanted.conversation and delivery.place < wanted.place order by delivery.place desc limit 1)
      union all ${readable} and delivery.message_id = wanted.parent
      union all select posts.place, posts.author_id from ${live}.posts where posts.id = wanted.parent and ${canViewPost('$1')}) found
    limit 1) as parent
  from unnest($2::uuid[], $3::uuid[], $4::bigint[]) with ordinality as wanted (parent, conversation, place, number) order by number`;

export async function findParents(database: Queryable, viewer: UserId, messages: readonly MessageRow[]): Promise<(MessageParent | null)[]> {
  const found = await database.query<{ parent: MessageParent | null }>({
    name: 'parents of messages',
    text: select,
    values: [
      viewer,
      plainArray(messages.map(({ inReplyTo }) => inReplyTo)),
      plainArray(messages.map(({ conversationId }) => conversationId)),
      plainArray(messages.map(({ position }) => positionParameter(position))),
    ],
  });
  return found.map(({ parent }) => parent);
}
