import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { limits } from '../../config/limits.ts';
import { MediaError } from '../../media/image.ts';
import { noPassword } from '../../network/identity/accounts/login-methods.ts';
import { addCount, type ImportPhase, type ImportReport, ImportStopped } from '../../network/integration/import/importer.ts';
import { systemClock } from '../../platform/clock.ts';
import { freeBytes } from '../../platform/disk/disk-space.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { checkFiles } from '../check-files.ts';
import type { ImportContext } from '../context.ts';
import type { ImageUploader } from '../images/intake.ts';
import { importCheckedFiles } from '../import-network.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import type { InputFile } from '../text/input-file.ts';
import { identifyUpload } from './identify.ts';
import type { GatewayCalls, ImageResult, ReaderInput, ReaderResult } from './protocol.ts';
import { restrictPosts } from './restrict-posts.ts';
import { describeIgnored, nameAccounts, skipReasonOf } from './skip-reasons.ts';
import { RemoteAccounts } from '../personal/remote-accounts.ts';

/** Commands per message. The gateway handles each message in one turn of its event loop. */
const inFlight = 16;

const phases: Readonly<Record<string, ImportPhase>> = {
  'checking the pictures': 'images',
  follows: 'follows',
  posts: 'posts',
  lists: 'settings',
};

/**
 * Runs the importer of `starling import` on a member's upload.
 * @throws {ImportFileError}
 * @throws {ImportStopped}
 */
export async function importUpload(
  input: ReaderInput,
  gateway: GatewayCalls,
  onProgress: (progress: ImportReport['progress']) => void,
): Promise<ReaderResult> {
  // The gateway stops an import by killing this process.
  const { signal } = new AbortController();
  const database = { query: gateway.query } as Queryable;
  let skippedItems: readonly Skipped[] = [];
  const context = {
    commands: gateway,
    clock: systemClock,
    signal,
    namespace: input.namespace,
    member: input,
    shouldSkip: () => true,
    readModels: () => gateway.waitForReadModels().then(() => database),
    readPostTimes: () => gateway.readPostTimes(),
    openUploader: async () => (input.hasMediaStore ? createUploader(gateway, `${input.path}.image`) : undefined),
    writeReport: async (items) => void (skippedItems = items),
    report: ({ phase, done, total }) => phases[phase] && onProgress({ phase: phases[phase], done, total }),
  } satisfies ImportContext;

  onProgress({ phase: 'reading', done: 0, total: 0 });
  const request = { ...(await identifyUpload(input, signal)), author: input.handle, passwordHash: noPassword, seed: 1, inFlight };
  const remoteAccounts = input.federates && input.server === undefined ? new RemoteAccounts(input.host) : undefined;
  const files = await checkFiles(request, {
    signal,
    count: () => undefined,
    remoteAccounts,
    isClosedSite: input.isClosedSite,
    mediaPerPost: input.mediaPerPost,
    skipsUnclear: true,
  });
  const skipped: ImportReport['skipped'] = {};
  const refused: Skipped[] = [];
  for (const list of remoteAccounts?.batches() ?? [])
    if (!(await gateway.importAccountList(list))) refused.push(...list.accounts.map(({ address }) => skippedItem('follows', address)));
  const posts = files.posts?.format === 'archive' ? restrictPosts(files.posts, input, systemClock.now(), skipped) : undefined;
  const { leftOut, repeated } = await importCheckedFiles({ ...files, posts, newcomers: [] }, request, context);
  addCount(skipped, 'existing', repeated);
  for (const { what, count } of [...refused, ...leftOut]) addCount(skipped, skipReasonOf(what), count);
  const narrowed = posts?.posts.filter(({ isNarrowed }) => isNarrowed).length;
  const ignored = describeIgnored(files.ignored);
  const matchesNobody = posts === undefined && files.following?.handles.length === 0 && leftOut.length > 0;
  return {
    skipped,
    skippedAccounts: nameAccounts([...refused, ...skippedItems]),
    ...(narrowed && { narrowed }),
    ...(ignored.length > 0 && { ignored }),
    ...(matchesNobody && input.server && { unmatchedServer: input.server }),
  };
}

/** The importer handles one image at a time, so one file is enough to pass them to the gateway. */
function createUploader(gateway: GatewayCalls, path: string): ImageUploader {
  async function withUnpacked<Value>(file: InputFile, call: () => Promise<ImageResult<Value>>): Promise<Value> {
    // An upload must never refer to a file on the server.
    if (typeof file === 'string') throw new MediaError('media-not-found');
    if ((await freeBytes(dirname(path))) < file.bytes + limits.mediaFreeBytesMin) throw new ImportStopped('no-space');
    await writeFile(path, file.read());
    const result = await call();
    if ('rejected' in result) throw new MediaError(result.rejected);
    return result.value;
  }
  return {
    findExistingPosts: gateway.findExistingPosts,
    check: (file) => withUnpacked(file, () => gateway.checkImage(path)),
    upload: (_, file, caption, purpose) => withUnpacked(file, () => gateway.uploadImage(path, caption, purpose)),
    close: async () => undefined,
  };
}
