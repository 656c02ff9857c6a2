import type { Readable } from 'node:stream';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { requireServerKey, viewerOf } from '../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import { type ServerMessage, serverMessage } from '../../../i18n/server-message.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import type { Context } from '../../model/context.ts';
import type { ImportOptions, ImportReport } from './importer.ts';
import { findLatestImport, type ImportRow, insertImport, lockImports, markCanceled, readUsage, type Usage } from './table.ts';

export interface ImportInput {
  readonly body: Readable;
  /** The length of `body`. */
  readonly bytes: number;
  readonly visibility?: unknown;
  readonly server?: unknown;
  readonly kind?: unknown;
}

/** The viewer's most recent import of the last week. */
export function getLatestImport(context: Context): Promise<ImportRow | undefined> {
  return findLatestImport(context.services.database, requireImporter(context));
}

/**
 * Fails as `startImport` would, without the file. Browsers do not read a response until they have sent the whole request.
 * @throws BAD_USER_INPUT, RATE_LIMITED
 */
export async function checkImport(context: Context, input: Omit<ImportInput, 'body'>): Promise<void> {
  const user = requireImporter(context);
  parseInput(input);
  requireCapacity(await readUsage(context.services.database, user));
}

/**
 * Receives an archive or a follow list, and then imports it in the background.
 * @throws BAD_USER_INPUT, RATE_LIMITED
 */
export async function startImport(context: Context, input: ImportInput): Promise<void> {
  const user = requireImporter(context);
  const options = parseInput(input);
  const { database, imports } = context.services;
  const report: ImportReport = {
    progress: { phase: 'uploading', done: 0, total: input.bytes },
    imported: {},
    skipped: {},
    madePrivate: false,
  };
  const { id, usage } = await database.transaction({}, async (db) => {
    await lockImports(db);
    const before = await readUsage(db, user);
    requireCapacity(before);
    return { id: await insertImport(db, user, report), usage: before };
  });
  await imports.start({ id, usage, context, options, report, body: input.body });
}

/** Stops the viewer's import, on whichever gateway it runs. What it has imported stays. */
export function cancelImport(context: Context): Promise<void> {
  return markCanceled(context.services.database, requireImporter(context));
}

/** A product that uses Starling only as its backend decides for itself whether to offer imports. */
function requireImporter(context: Context): UserId {
  if (context.services.backendOnly) requireServerKey(context);
  return viewerOf(context);
}

function parseInput({ bytes, visibility, server, kind }: Omit<ImportInput, 'body'>): ImportOptions {
  if (!Number.isInteger(bytes) || bytes < 0)
    throw badUserInput('State the size of the file: in Content-Length for an upload, or in "bytes" for a check.');
  if (bytes === 0) throw badUserInput(serverMessage('error.importDamaged'));
  if (bytes > limits.ownImportBytesMax)
    throw badUserInput(serverMessage('error.importTooLarge', { max: limits.ownImportBytesMax / 1024 ** 3 }));
  // There is no default, because the choice is permanent.
  if (visibility !== 'original' && visibility !== 'public' && visibility !== 'followers')
    throw badUserInput('"visibility" must be "original", "public" or "followers".');
  if (kind !== undefined && kind !== 'follows') throw badUserInput('"kind" must be "follows", or be omitted.');
  return {
    listsFollows: kind === 'follows',
    followersOnly: visibility === 'followers',
    wasPublic: visibility === 'public',
    server: server === undefined ? undefined : parseServer(server),
  };
}

/** Also accepts a URL or an address such as `@ada@example.org`. */
function parseServer(server: unknown): string {
  const host = typeof server === 'string' && parseUrl(`https://${server.trim().replace(/^https?:\/\//i, '')}`)?.host;
  if (!host) throw badUserInput(serverMessage('error.importServerInvalid'));
  return host;
}

function requireCapacity(usage: Usage): void {
  const refusal = findRefusal(usage);
  if (refusal) throw apiError('RATE_LIMITED', refusal);
}

function findRefusal({ uploading, importing, ownRunning, started }: Usage): ServerMessage | undefined {
  if (ownRunning > 0) return serverMessage('error.importInProgress');
  if (started >= limits.ownImportsPerDayMax) return serverMessage('error.importDailyLimit');
  // The sender decides how long an upload takes, so it does not hold one of the few places in the queue.
  const isBusy = importing >= limits.ownImportsAtOnceMax || uploading >= limits.ownImportUploadsAtOnceMax;
  return isBusy ? serverMessage('error.importsBusy') : undefined;
}
