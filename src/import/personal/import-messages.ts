import type { UserId } from '../../events/ids.ts';
import { MediaError } from '../../media/image.ts';
import { isInactive } from '../../network/visibility/accounts-sql.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { Image } from '../../network/model/values/image.ts';
import { findConversationWith } from '../../network/messaging/direct-messages/queries/conversations.ts';
import { conversationIdOf, type MessageId } from '../../network/messaging/direct-messages/events.ts';
import { resolveConversationId } from '../../network/messaging/groups/queries.ts';
import { canWrite } from '../../network/messaging/direct-messages/policy.ts';
import { plainArray, type Queryable } from '../../projections/postgres/database.ts';
import type { NamedContext } from '../people/names.ts';
import type { ImageUploader } from '../images/intake.ts';
import type { ArchivedMessage } from './messages-file.ts';
import type { Handle } from '../../platform/handle.ts';
import type { Accounts, Match } from '../people/accounts.ts';
import { addressOf, type PersonOrigin } from '../people/origin.ts';
import type { ItemImporter } from './item-importer.ts';
import { importedPostId } from '../authors.ts';

interface Recipient {
  readonly handle: Handle;
  readonly match: Match;
}

const messagesPerReport = 64;

/** Imports direct messages sequentially to preserve their order. It never registers a missing participant. */
export async function importMessages(
  messages: readonly ArchivedMessage[],
  accounts: Accounts,
  importer: ItemImporter,
  context: NamedContext,
): Promise<void> {
  const database = await context.readModels?.();
  if (database === undefined) return importer.skip('messages, since this node has no database', messages.length);
  const uploader = messages.some(({ images }) => images.length > 0) ? await context.openUploader?.() : undefined;
  const reportProgress = (done: number) => context.report({ phase: 'messages', done, total: messages.length, unit: 'commands' });
  const recipients = new Map<PersonOrigin, Recipient>();
  async function findRecipient(formerName: Handle, site: string | undefined): Promise<Recipient> {
    const origin = addressOf(formerName, site);
    if (!recipients.has(origin)) {
      const handle = (await accounts.findNamed(origin)) ?? formerName;
      recipients.set(origin, { handle, match: await accounts.match(handle, [origin]) });
    }
    return recipients.get(origin)!;
  }
  for (const [at, message] of messages.entries()) {
    context.signal.throwIfAborted();
    if (at % messagesPerReport === 0) reportProgress(at);
    const { text, fingerprint, time } = message;
    const messageId = importedPostId(`message of ${context.names.keyOf(message.from)}`, fingerprint, time) as string as MessageId;
    const existing = await database.query({ text: `select from ${live}.sent_messages where id = $1`, values: [messageId] });
    if (existing.length > 0) continue;
    const from = context.names.idOf(message.from);
    const found = await Promise.all(message.to.map((handle) => findRecipient(handle, message.site)));
    const to = found.map(({ handle }) => context.names.idOf(handle));
    const skipReason = await findSkipReason(database, from, to);
    if (skipReason !== undefined) {
      importer.skip(skipReason);
      continue;
    }
    // An account that was absent at first may have been registered by anyone since.
    const namesake = found.find(({ match }) => match === 'namesake' || match === 'absent');
    if (namesake !== undefined) {
      importer.skipItem(
        "messages to an account that may be a namesake: name the recipient's own account with --same-users",
        namesake.handle,
      );
      continue;
    }
    const media = await storeImages(message, from, uploader, importer);
    // These users may have begun a group that has other members by now.
    const conversationId = await resolveConversationId(database, [from, ...to]);
    const address = { to, ...(conversationId !== conversationIdOf([from, ...to]) && { conversationId }) };
    const content = { messageId, ...address, text, ...message.details, ...(media.length > 0 && { media }) };
    await importer.send('message', from, messageId, { type: 'SendMessage', ...content, standing: 'answered' });
  }
  reportProgress(messages.length);
}

/** All participants must be local and active, because the message would otherwise end up in a different conversation. */
async function findSkipReason(database: Queryable, from: UserId, to: readonly UserId[]): Promise<string | undefined> {
  const present = await database.query({
    text: `select from ${live}.users where id = any($1::uuid[]) and host is null and not ${isInactive('users.id')}`,
    values: [plainArray([from, ...to])],
  });
  if (to.length === 0 || present.length <= to.length) return 'messages from or to somebody who has no account here, or is suspended';
  return canWrite(await findConversationWith(database, from, to)) ? undefined : 'messages that a block stands against';
}

async function storeImages(
  { folder, images }: ArchivedMessage,
  owner: UserId,
  uploader: ImageUploader | undefined,
  importer: ItemImporter,
) {
  const media: Image[] = [];
  for (const { name, ...caption } of images) {
    try {
      if (uploader) media.push(await uploader.upload(owner, await folder.findImage(name), caption));
      else importer.skip('pictures of messages, since this node has no STARLING_MEDIA');
    } catch (error) {
      if (!(error instanceof MediaError) || error.code === 'media-unavailable') throw error;
      importer.skip('pictures of messages that the export lacks, or that are damaged or too large');
    }
  }
  return media;
}
