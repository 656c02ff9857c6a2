import DataLoader from 'dataloader';
import type { UserId } from '../../../../events/ids.ts';
import { placeText } from '../../../../events/position.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import type { Context } from '../../../model/context.ts';
import { live } from '../../../model/live-schema.ts';
import { maySee } from '../../../visibility/sql.ts';
import type { MessageRow } from './messages.ts';
import { isReadable } from './rules.ts';

/** A message or a post. */
export interface MessageParent {
  readonly place: string;
  readonly authorId: UserId;
}

const readable = `select got.place, got.sender from ${live}.deliveries got where got.user_id = $1 and ${isReadable}`;

const select = `
  select (
    select json_build_object('place', place::text, 'authorId', sender) from (
      (${readable} and wanted.parent is null and got.conversation = wanted.conversation and got.place < wanted.place order by got.place desc limit 1)
      union all ${readable} and got.message_id = wanted.parent
      union all select posts.place, posts.author_id from ${live}.posts where posts.id = wanted.parent and ${maySee('$1')}) found
    limit 1) as parent
  from unnest($2::uuid[], $3::uuid[], $4::bigint[]) with ordinality as wanted (parent, conversation, place, number) order by number`;

/** Finds what a message replies to, if the viewer may read that. A message that names no parent replies to the previous one in its conversation. */
export function loadParent(message: MessageRow, context: Context): Promise<MessageParent | null> {
  async function read(messages: readonly MessageRow[]): Promise<(MessageParent | null)[]> {
    const found = await context.services.database.query<{ parent: MessageParent | null }>({
      name: 'parents of messages',
      text: select,
      values: [
        viewerOf(context),
        plainArray(messages.map(({ inReplyTo }) => inReplyTo)),
        plainArray(messages.map(({ conversationId }) => conversationId)),
        plainArray(messages.map(({ position }) => placeText(position))),
      ],
    });
    return found.map(({ parent }) => parent);
  }
  return context.loaders.once('parents of messages', () => new DataLoader(read)).load(message);
}
