import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { parseMessageId } from '../../../messaging/direct-messages/events.ts';
import { deleteMessage, receiveMessage } from '../../../messaging/direct-messages/service/write.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { Result } from '../../../model/result.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { resolveActor } from '../../stores/actors/resolve.ts';
import { findObject, findRemoteObjects, remoteObjectId, type KnownObject } from '../../stores/objects/queries.ts';
import { findLocalAddressees, resolveNoteNames } from '../../stores/actors/mentions.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure } from '../../delivery/tasks/task.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { findActor } from '../../stores/actors/queries.ts';
import { keyOf } from '../../../model/rows/user-row.ts';
import { withCurrentHandles } from '../../../model/html/mentions.ts';

const othersMax = limits.conversationPeopleMax - 1;

/** Direct messages cannot be edited here, so a new version replaces the message. */
export async function storeMessage(services: FederatingServices, author: RemoteActor, note: Note): Promise<void> {
  const { uri, updatedAt = 0 } = note.details.remote;
  const context = remoteContext(services, author);
  const findVersions = async (): Promise<KnownObject[]> => {
    await waitForLogTail(services);
    return (await findRemoteObjects(services.database, uri)).filter(({ authorId, isMessage }) => isMessage && authorId === author.userId);
  };
  const stored = await findVersions();
  if (newestOf(stored) <= updatedAt) await deliver(services, context, note, stored);
  const versions = await findVersions();
  for (const { id, updatedAt: version } of versions) if ((version ?? 0) < newestOf(versions)) await deleteMessage(context, { id });
}

const newestOf = (versions: readonly KnownObject[]): number => Math.max(0, ...versions.map(({ updatedAt }) => updatedAt ?? 0));

/** If the recipients cannot form one conversation, because they are too many or one blocks the sender, each gets a copy. */
async function deliver(services: FederatingServices, context: Context, note: Note, stored: readonly KnownObject[]): Promise<void> {
  const { language: _language, ...details } = note.details;
  const locals = await findLocalAddressees(services, note);
  // A message does not store what its names stand for.
  const text = withCurrentHandles(note.text, locals, await resolveNoteNames(services, note, locals));
  const parent = note.parentUri === undefined ? undefined : await findObject(services, note.parentUri);
  const mentioned = await Promise.all((note.mentionedAtHome ?? []).map((uri) => findActor(services.database, uri)));
  const idOf = (copy: string): string =>
    remoteObjectId(viewerOf(context), `${details.remote.uri} ${details.remote.updatedAt ?? 0} ${copy}`);
  const isStored = (copy: string): boolean => stored.some(({ id }) => id === idOf(copy));
  const send = (to: readonly string[], copy: string): Promise<Result> =>
    receiveMessage(context, to, {
      ...details,
      messageId: parseMessageId(idOf(copy))!,
      text,
      isReply: note.parentUri !== undefined && copy === '',
      mentioned: mentioned.flatMap((actor) => actor?.userId ?? []),
      ...(parent && { inReplyTo: parent.id }),
    });
  // A duplicate must take the same path as the original, even if a block has begun or ended since.
  if (locals.length === 0 || isStored('')) return;
  const mayShare = note.addressees.length <= othersMax && !locals.map(keyOf).some(isStored);
  if (mayShare && (await send([...locals.map(({ id }) => id), ...(await findRemoteRecipients(services, note))], '')).ok) return;
  for (const user of locals) await send([user.id], keyOf(user));
}

/** A recipient whose server does not respond is left out, so replies reach fewer people, never more. */
async function findRemoteRecipients(services: FederatingServices, { addressees }: Note): Promise<string[]> {
  const uris = addressees.filter((uri) => !isLocalUri(services.federation.origin, uri));
  const actors = await Promise.all(uris.map((uri) => resolveActor(services, uri).catch(ignoreFetchFailure)));
  return actors.flatMap((actor) => (actor && !actor.isSuspended ? actor.userId : []));
}
