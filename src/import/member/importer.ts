import { stat } from 'node:fs/promises';
import { limits } from '../../config/limits.ts';
import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { viewerOf } from '../../gateway/context.ts';
import { MediaError } from '../../media/image.ts';
import { watchThrottle } from '../../meters/watch-throttle.ts';
import { loadOrWait } from '../../network/model/read-your-writes.ts';
import {
  addCount,
  addSkippedAccounts,
  ImportStopped,
  type ImportTask,
  type SkipReason,
} from '../../network/integration/import/importer.ts';
import type { Throttle } from '../../platform/throttle.ts';
import { type ImageUploader, openUploader } from '../images/intake.ts';
import { readPostTimes } from '../personal/own-posts.ts';
import { MemberCommands, requireActive } from './commands.ts';
import type { GatewayCalls, ImageResult } from './protocol.ts';
import { runReader } from './reader.ts';
import { findUndoneAccounts } from './undone-accounts.ts';
import { normalizeAddress } from '../../text/addresses.ts';
import { importAccountList } from '../../network/federation/activities/list-import/service.ts';
import { mediaPerPost } from '../../network/instance/media-per-post/setting.ts';
import { isClosedSite } from '../../network/instance/members-only/setting.ts';
import { isSiteFederating } from '../../network/instance/members-only/federating.ts';
import { keyOf } from '../../network/model/rows/user-row.ts';

type Ports = Parameters<typeof watchThrottle>[0] & Parameters<typeof openUploader>[0] & { readonly log: EventLog };

/** How many seconds an import waits for a read model that is behind. */
const readModelWaitsMax = 120;

/** The gateway's side of a member's import. See `Importer`. */
export async function importAsMember(
  task: ImportTask,
  ports: Ports,
  config: Pick<Config, 'media' | 'ffmpeg' | 'storageQuotaMb'>,
): Promise<void> {
  const { context, path, followersOnly, wasPublic, server, listsFollows, report } = task;
  const user = await loadOrWait(context, context.loaders.users, viewerOf(context));
  if (user === null) throw new ImportStopped('account-inactive');
  const member = { id: user.id, key: keyOf(user), handle: user.handle, joinedAt: user.createdAt };
  const site = {
    host: new URL(context.clientInfo.publicUrl).host,
    namespace: ports.log.namespace,
    federates: isSiteFederating(context.services),
    isClosedSite: isClosedSite(context.services),
    mediaPerPost: context.services.settings.current(mediaPerPost),
    hasMediaStore: config.media !== undefined,
  };
  const throttle = await watchThrottle(ports);
  let uploader: ImageUploader | undefined;
  try {
    uploader = await openUploader(ports, config, task.signal, config.storageQuotaMb);
    const {
      skipped,
      skippedAccounts = [],
      ...notices
    } = await runReader(
      { path, followersOnly, wasPublic, server, listsFollows, ...member, ...site },
      createCalls(task, ports.log, throttle, uploader),
      task,
    );
    Object.assign(report, notices);
    addSkippedAccounts(report, skippedAccounts);
    for (const [reason, count] of Object.entries(skipped)) addCount(report.skipped, reason as SkipReason, count);
    await waitForReadModels(task);
  } finally {
    await Promise.all([uploader?.close(), throttle.stop()]);
  }
}

function createCalls(task: ImportTask, log: EventLog, throttle: Throttle, uploader: ImageUploader | undefined): GatewayCalls {
  const { context, signal } = task;
  const { database, clock } = context.services;
  const commands = new MemberCommands(task, throttle, log);
  let undone: ReadonlySet<string> | undefined;

  async function decode<Value>(work: () => Promise<Value>): Promise<ImageResult<Value>> {
    await requireActive(context);
    const startedAt = clock.monotonicMs();
    try {
      return { value: await work() };
    } catch (error) {
      if (error instanceof MediaError && error.code === 'media-quota-exceeded') throw new ImportStopped('storage-quota');
      if (error instanceof MediaError && error.code !== 'media-unavailable') return { rejected: error.code };
      throw error;
    } finally {
      await clock.sleep(throttle.pauseMsAfter(clock.monotonicMs() - startedAt), signal);
    }
  }

  return {
    sendAll: (user, requests) => commands.sendAll(user, requests),
    query: (statement) => database.transaction({ readOnly: true }, (db) => db.query(statement)),
    waitForReadModels: () => waitForReadModels(task),
    readPostTimes: () => readPostTimes(log, viewerOf(context)),
    findExistingPosts: (ids) => uploader!.findExistingPosts(ids),
    async importAccountList({ kind, accounts }) {
      undone ??= await findUndoneAccounts(log, database, viewerOf(context));
      const wanted = accounts.filter(({ address }) => !undone!.has(`${kind} ${normalizeAddress(address)}`));
      addCount(task.report.skipped, 'existing', accounts.length - wanted.length);
      return wanted.length === 0 || (await importAccountList(context, { kind, accounts: wanted })).ok;
    },
    checkImage: (path) => decode(() => uploader!.check(path)),
    async uploadImage(path, caption, purpose) {
      // A video counts as the number of the largest images that it would take to match its size.
      await task.charge('images', Math.ceil((await stat(path)).size / limits.mediaBytesMax));
      return decode(() => uploader!.upload(viewerOf(context), path, caption, purpose));
    },
  };
}

async function waitForReadModels({ context: { services }, signal }: ImportTask): Promise<void> {
  const tail = await services.logTail();
  if (tail === undefined) return;
  for (let waits = 0; waits < readModelWaitsMax && !signal.aborted; waits++)
    if (await services.caughtUp.waitFor(['network'], tail, 1_000)) return;
  throw new ImportStopped('interrupted');
}
