import { openAppendingImport } from '../copy/appending-import.ts';
import { assertCopyOf, type SourceLog, type LogImport } from '../copy/log-import.ts';
import { LogUnavailable, type EventLog } from '../event-log.ts';
import { newLogId, newNamespace } from '../ids.ts';
import { rejectUnfinishedCopy } from '../log-descriptor.ts';
import { readLast } from './chunks.ts';
import { openEsdbClient, type EsdbClient } from './client.ts';
import { openIdentity } from './identity.ts';
import type { EventStoreDbLogOptions } from './options.ts';
import { createStoredLog } from './stored-log.ts';

const spaceLengthMax = 32;

const spacePattern = new RegExp(`^[a-z0-9_]{1,${spaceLengthMax}}$`);

/**
 * Opens a log in EventStoreDB 24.10 or later, or in its successor KurrentDB. Streams and events map one to one, and an append is a single write.
 * Durability depends on the server's configuration. At best, an append is on the disks of a majority of its nodes.
 * @throws {LogUnavailable} with a suggested fix if the server cannot be used.
 * @throws {LogCorrupt}
 */
export async function openEventStoreDbLog(options: EventStoreDbLogOptions): Promise<EventLog> {
  const { space, random, logger, existing = false } = options;
  const describeNew = () => ({ id: newLogId(random), namespace: newNamespace(random) });
  return withClient(options, async (client) => {
    const { descriptor } = await openIdentity(client, identityStream(space), random, existing ? undefined : describeNew);
    rejectUnfinishedCopy(descriptor, describeLocation(space));
    logger.info({ logId: descriptor.id, space }, 'event log open in EventStoreDB');
    return createStoredLog(client, descriptor, options);
  });
}

/**
 * Opens a log in EventStoreDB as the target of a copy of `source`, or resumes an earlier copy. The server assigns its own positions, so the
 * copy gets a new log id.
 * @throws {LogUnavailable} if the space contains a different log.
 * @throws {LogCorrupt}
 */
export async function openEventStoreDbImport(options: EventStoreDbLogOptions & { readonly source: SourceLog }): Promise<LogImport> {
  const { space, random, source } = options;
  const describeNew = () => ({ id: newLogId(random), namespace: source.namespace, copyOf: source.id, copyUnfinished: true });
  return withClient(options, async (client) => {
    const { descriptor, writeDescriptor } = await openIdentity(client, identityStream(space), random, describeNew);
    assertCopyOf(source, descriptor, false, describeLocation(space));
    const { id, namespace } = descriptor;
    const setUnfinished = (copyUnfinished: boolean) =>
      writeDescriptor({ id, namespace, copyOf: source.id, ...(copyUnfinished && { copyUnfinished }) });
    return openAppendingImport(createStoredLog(client, descriptor, options), { setUnfinished });
  });
}

async function withClient<T>({ url, space, clock }: EventStoreDbLogOptions, open: (client: EsdbClient) => Promise<T>): Promise<T> {
  if (!spacePattern.test(space))
    throw new LogUnavailable(
      `a space name in EventStoreDB must be 1 to ${spaceLengthMax} characters from a-z, 0-9 and _: choose another name with STARLING_SPACE`,
    );
  const client = openEsdbClient(url, clock);
  try {
    // Fail now if the user cannot read $all. Otherwise appends would work while the projections stall.
    await readLast(client.readAll({ backwards: true, count: 1 }));
    checkVersion(await client.serverVersion());
    return await open(client);
  } catch (error) {
    await client.close();
    throw error;
  }
}

/** In some older versions, a failure can leave half of an append in the log, which would stop every projection. */
function checkVersion(version: string): void {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 24 || (major === 24 && minor >= 10)) return;
  throw new LogUnavailable(`EventStoreDB has version ${version}: upgrade it to 24.10 or later, or to KurrentDB`);
}

function identityStream(space: string): string {
  return `${space}:log`;
}

/** Describes the log's location in error messages. */
function describeLocation(space: string): string {
  return `"${space}" in EventStoreDB`;
}
