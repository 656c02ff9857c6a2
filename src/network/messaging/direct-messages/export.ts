import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Image } from '../../model/values/image.ts';
import { describeChange, type ChangeRow } from '../groups/change.ts';
import { changeColumn } from '../groups/group-sql.ts';
import { hadLeft } from '../groups/tables.ts';
import { messageTime, type MessageId } from './events.ts';
import { isReadable } from './queries/rules.ts';
import { wasSuspended } from './tables.ts';
import { html } from '../../../platform/html.ts';
import { linkedParts } from '../../model/html/linked-text.ts';
import { createDateFormat, renderPages } from '../../model/export/pages.ts';
import { readBatches, toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { toImageObject, renderImage } from '../../model/export/images.ts';
import { textParts, type TextPart } from '../../../text/text-parts.ts';
import { textPartsWithAddresses } from '../../../text/addresses.ts';

interface Message {
  readonly id: MessageId;
  readonly conversation: string;
  readonly at: number;
  readonly from: string;
  readonly to: readonly string[];
  readonly text: string;
  readonly media: readonly Image[];
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly liked: boolean;
  readonly change: ChangeRow | null;
}

/** `to` omits the members who were suspended or had left when the message was sent, because an import delivers it to everyone listed there. */
const select = `
  select delivery.place, messages.id, delivery.conversation, sent_at::float8 as at, text, media::json, content_warning as "contentWarning", sensitive,
    exists (select from ${live}.message_likes liked where (liked.message_id, liked.user_id) = (messages.id, $1)) as liked,
    ${changeColumn} as change,
    (select handle from ${live}.users where users.id = delivery.sender) as "from",
    array(select handle from ${live}.users
      where users.id = any(coalesce((select people from ${live}.sent_messages where id = messages.id), mine.people)::uuid[])
        and users.id <> delivery.sender and not ${isInactive('users.id')}
        and not ${hadLeft(live, 'mine.id', 'users.id', 'delivery.place')}
        and not ${wasSuspended(live, 'users.id', 'delivery.place')} order by handle) as "to"
  from ${live}.deliveries delivery join ${live}.messages on messages.id = delivery.message_id
    join ${live}.conversations mine on (mine.user_id, mine.id) = (delivery.user_id, delivery.conversation)
  where delivery.user_id = $1 and (delivery.sender = $1 or ${isReadable})`;

/**
 * Exports sent and received messages, with the user's own images. They are not in the ActivityPub outbox, because an import would publish
 * them.
 */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  async function* all(condition = 'true'): AsyncGenerator<Message[]> {
    for await (const rows of readBatches<Message>(source, `${select} and ${condition}`))
      yield rows.map((row) => ({ ...row, at: messageTime(row.id, row.at) }));
  }
  if ((await all().next()).done) return;
  const dateFormat = createDateFormat(source);
  const render = ({ from, to, at, text, media, contentWarning, change }: Message) =>
    html`<p><bdi dir="ltr">@${from} → ${to.map((handle) => `@${handle}`).join(', ')}</bdi> · ${dateFormat.format(at)}</p>
      ${contentWarning ? html`<p dir="auto"><b>${contentWarning}</b></p>` : []}
      <p dir="auto">${linkedParts(change ? textParts(describeChange(change)) : partsOf(text, [from, ...to]), source.publicUrl)}</p>
      ${media.map((image) => renderImage(source, image))}`;
  yield* renderPages(source, 'messages', source.t('messages.title'), all(), render);
  const toLine = ({ conversation, at, from, to, text, media, contentWarning, sensitive, liked }: Message) =>
    JSON.stringify({
      conversation,
      at: new Date(at),
      from,
      to,
      text,
      ...(contentWarning && { contentWarning }),
      ...(sensitive && { sensitive }),
      ...(liked && { liked }),
      pictures: media.flatMap((image) => toImageObject(source, image) ?? []),
    });
  yield { name: 'messages.ndjson', content: toLines(all('messages.change is null'), toLine) };
  // These have their own file, because an import would send them as ordinary messages.
  const changes = () => all('messages.change is not null');
  if (!(await changes().next()).done) yield { name: 'group-changes.ndjson', content: toLines(changes(), toChangeLine) };
}

function toChangeLine({ conversation, at, from, change }: Message): string {
  const { kind, name, subjects } = change!;
  const handles = subjects.flatMap(({ handle }) => handle ?? []);
  const details = { add: { added: handles }, remove: { removed: handles }, rename: { name }, leave: {} };
  return JSON.stringify({ conversation, at: new Date(at), by: from, kind, ...details[kind] });
}

export async function* images(source: ExportSource): AsyncGenerator<Image> {
  const withMedia = `select place, media::json from ${live}.messages where sender = $1 and media <> '[]'`;
  for await (const rows of readBatches<{ media: Image[] }>(source, withMedia)) yield* rows.flatMap(({ media }) => media);
}

/** A name outside the conversation is not linked, because it may have passed to another account. */
function partsOf(text: string, handles: readonly string[]): TextPart[] {
  return textPartsWithAddresses(text, (name) => handles.includes(name)).map((part) =>
    part.type === 'mention' && !handles.includes(part.handle) ? { type: 'text', text: part.text } : part,
  );
}
