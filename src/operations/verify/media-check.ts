import { systemClock } from '../../platform/clock.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { packEventPosition } from '../../events/position.ts';
import { userStreamOf, type StreamName } from '../../events/ids.ts';
import { variants } from '../../media/image.ts';
import { scanImageIds, storeAt } from '../../media/storage.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { isErasedPreview } from '../../network/content/link-previews/events.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { profileImageKinds } from '../../network/identity/accounts/events.ts';
import { readUploads } from '../../network/instance/media/uploads.ts';
import { uploadsAmong, type Image } from '../../network/model/values/image.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import { createSorter, type Sorter, type SortContext } from '../sort/sorter.ts';
import { imageIdOf, readExpectedFiles, type RecordedFiles } from '../../network/instance/media/expected-files.ts';
import { isFinalDeletion } from '../../network/content/posts/final-deletion.ts';

// The log determines which files must exist, and the upload rows contain their checksums. As in a backup, the log, the store and the rows
// are read in that order, so concurrent uploads are not reported as faults.

/** The new images of a post, message or profile; a report about a post or message; or the deletion of the account. */
type Use = { readonly by: string; readonly ids: readonly string[] } | { readonly report: string; readonly of: string } | 'deleted';

/** What the log, the store and the upload row record about an image. */
interface ImageRecord {
  readonly by?: string;
  readonly isStored?: true;
  /** The database knows of further uses, such as the site's logo. */
  readonly isExpected?: true;
  /** Undefined without a row. */
  readonly files?: RecordedFiles | null;
}

const imagesPerBatch = 500;

/** Compares the media store with the log and the upload rows. `finish` throws `MediaStoreUnavailable`. */
export function createMediaCheck(address: StoreAddress, database: Database | undefined, findings: Findings, sorting: SortContext): Check {
  const uses = createSorter<Use>(sorting);
  /** Images that open reports protect from the sweeper. */
  const evidence = createSorter<readonly string[]>(sorting);
  const images = createSorter<ImageRecord>(sorting);

  function recordEvent(event: DomainEvent, stream: StreamName, place: number): void {
    const recordUse = (by: string, attached: readonly Image[]) =>
      uses.add(stream, place, { by, ids: uploadsAmong(attached).map(({ id }) => id) });
    if (event.type === 'PostCreated' && event.details?.media) recordUse(`post ${event.postId}`, event.details.media);
    if (event.type === 'PostEdited') recordUse(`post ${event.postId}`, event.details?.media ?? []);
    // Only a post without attachments gets a preview.
    if (event.type === 'LinkPreviewAttached' && event.preview.image && !isErasedPreview(event.preview))
      recordUse(`post ${event.postId}`, [event.preview.image]);
    if (isFinalDeletion(event) || event.type === 'LinkPreviewRemoved') recordUse(`post ${event.postId}`, []);
    if (event.type === 'AccountDeleted') uses.add(stream, place, 'deleted');
    if (event.type === 'MessageSent' && event.media) recordUse(`message ${event.messageId}`, event.media);
    if (event.type === 'MessageDeleted') recordUse(`message ${event.messageId}`, []);
    if (event.type === 'ReportMade' && event.postId)
      uses.add(userStreamOf(event.userId), place, { report: event.reportId, of: event.postId });
    if (event.type === 'ModerationDecided') for (const id of event.reportIds) evidence.add(id, place, []);
    if (event.type === 'ReportClosed') evidence.add(event.reportId, place, []);
    if (event.type === 'ProfileChanged')
      for (const kind of profileImageKinds)
        if (event[kind] !== undefined) recordUse(`the ${kind} of ${stream}`, event[kind] ? [event[kind]] : []);
  }

  async function collectUsedImages(): Promise<void> {
    await uses.drain('pictures of users', () => {
      const attached = new Map<string, readonly string[]>();
      return {
        take(use, place) {
          if (use === 'deleted') attached.clear();
          else if ('report' in use)
            evidence.add(use.report, place, attached.get(`post ${use.of}`) ?? attached.get(`message ${use.of}`) ?? []);
          else if (use.ids.length > 0) attached.set(use.by, use.ids);
          else attached.delete(use.by);
        },
        end() {
          // Sorted after reports, so that a fault names the post if it still exists.
          for (const [by, ids] of attached) for (const id of ids) images.add(id, 1, { by });
        },
      };
    });
    await evidence.drain('pictures of reports', (report) => {
      let protectedIds: readonly string[] = [];
      return {
        take: (ids) => void (protectedIds = ids),
        end() {
          for (const id of protectedIds) images.add(id, 0, { by: `report ${report}` });
        },
      };
    });
  }

  return {
    visit({ stream, commit, events }) {
      for (const [index, event] of events.entries()) recordEvent(event, stream, packEventPosition(commit, index));
    },
    async finish() {
      const hasRows = Boolean((await database?.query({ text: `select where to_regclass('starling.uploads') is not null` }))?.length);
      // This precedes the listing, which then has the files of all these uploads.
      for await (const page of hasRows ? readExpectedFiles(database!) : [])
        for (const id of new Set([...page.keys()].map(imageIdOf))) images.add(id, 0, { isExpected: true });
      for await (const id of scanImageIds(address, systemClock, sorting.signal)) images.add(id, 0, { isStored: true });
      for await (const page of hasRows ? readUploads(database!) : []) for (const { id, files } of page) images.add(id, 0, { files });
      await collectUsedImages();
      await compareStore(address, images, hasRows, findings, sorting.signal);
    },
  };
}

/** Without upload rows, only missing files can be detected. */
async function compareStore(
  address: StoreAddress,
  images: Sorter<ImageRecord>,
  hasRows: boolean,
  findings: Findings,
  signal: AbortSignal,
): Promise<void> {
  const store = storeAt(address, systemClock, { signal });
  const batch = new Map<string, ImageRecord>();
  let [used, stored, compared] = [0, 0, 0];

  async function compareBatch(): Promise<void> {
    for await (const { id, variant, key, found } of readFiles(store, batch.keys(), signal)) {
      const { by, files } = batch.get(id)!;
      const written = files?.[variant];
      if (written?.lost) continue;
      if (!found && by) findings.addFault('mediaMissing', `${key} of ${by}`);
      if (found && !by && files === undefined && hasRows) findings.addFault('mediaUnknown', key);
      if (found && written?.sha256) {
        compared += 1;
        const difference = found.bytes === written.bytes ? 'SHA-256 mismatch' : `${found.bytes} bytes instead of ${written.bytes}`;
        if (found.sha256 !== written.sha256) findings.addFault('mediaDamaged', `${key} of ${by ?? 'an unused upload'}: ${difference}`);
      }
    }
    stored += batch.size;
    batch.clear();
  }

  await images.drain('pictures', (id) => {
    const known: ImageRecord = {};
    return {
      take: (more) => void Object.assign(known, more),
      async end() {
        if (known.by) used += 1;
        const by = known.by ?? (known.isExpected && 'an upload in use');
        if (known.isStored) batch.set(id, { ...known, ...(by && { by }) });
        else if (by)
          for (const variant of variants.filter((each) => !known.files?.[each].lost))
            findings.addFault('mediaMissing', `${id}.${variant} of ${by}`);
        if (batch.size === imagesPerBatch) await compareBatch();
      },
    };
  });
  await compareBatch();
  findings.markChecked('pictures', { 'in use': used, stored, 'files compared with their SHA-256': compared });
}
