import { UsageError } from '../../config/usage-error.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { parseUserId, streamOwner, userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import { parseAccountInput } from '../../network/model/lookups.ts';
import { readLoggedHolder } from '../../network/identity/handles/from-log.ts';
import { readCommits } from '../log-copy/read-commits.ts';

/**
 * Finds a user by handle, id or external id, without a database.
 * @throws {UsageError}
 */
export async function findUser(log: EventLog, text: string, signal: AbortSignal): Promise<UserId> {
  const handle = parseAccountInput(text);
  const userId = parseUserId(text) ?? (handle && (await readLoggedHolder(log, handle))?.id);
  if (userId && (await log.head(userStreamOf(userId))) !== 'no-stream') return userId;
  const linkedId = await findLinkedUser(log, text, signal);
  if (linkedId === undefined)
    throw new UsageError(`no user has the handle, id or external id "${text}": run "starling user list" to see the handles`);
  return linkedId;
}

/** @throws {UsageError} */
export async function findStream(log: EventLog, name: string): Promise<StreamName> {
  // Other characters have a meaning in NATS subjects.
  if (/^[\w-]{1,100}$/.test(name) && (await log.head(name as StreamName)) !== 'no-stream') return name as StreamName;
  throw new UsageError(
    `there is no stream "${name}" (a setting has none until it is first changed): run "starling commits --list" to see the site-wide streams, or pass a handle as --user`,
  );
}

/** Returns the names of the streams that belong to no user, in alphabetical order. It reads the whole log. */
export async function listSiteStreams(log: EventLog, signal: AbortSignal): Promise<StreamName[]> {
  const names = new Set<StreamName>();
  for await (const batch of readWholeLog(log, signal))
    for (const { stream, firstVersion } of batch) if (firstVersion === 0 && streamOwner(stream) === undefined) names.add(stream);
  return [...names].toSorted();
}

/** A deleted user may have returned, so the last link wins. */
async function findLinkedUser(log: EventLog, externalId: string, signal: AbortSignal): Promise<UserId | undefined> {
  let userId: UserId | undefined;
  for await (const batch of readWholeLog(log, signal))
    for (const { stream, events } of batch)
      if (events.some((event) => event.type === 'ExternalIdLinked' && event.externalId === externalId)) userId = streamOwner(stream);
  return userId;
}

async function* readWholeLog(log: EventLog, signal: AbortSignal): AsyncGenerator<readonly RecordedCommit[]> {
  yield* readCommits(log, 'start', (await log.tail())?.position.commit ?? 0, signal);
}
