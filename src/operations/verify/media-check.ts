import { systemClock } from '../../platform/clock.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { placeOfEvent } from '../../events/position.ts';
import { userStreamOf } from '../../events/ids.ts';
import type { StreamName } from '../../events/ids.ts';
import { variants } from '../../media/image.ts';
import type { Encoded } from '../../media/image.ts';
import { scanImageIds, storeAt } from '../../media/storage.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { profileImageKinds } from '../../network/identity/accounts/events.ts';
import { readUploads } from '../../network/instance/media/uploads.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import { createSorter } from './sorter.ts';
import type { Sorter, Sorting } from './sorter.ts';

// The log says which files must be there, and the rows of uploads what is in them. Log, store and rows are read in this order, as by a backup: so what
// people upload meanwhile is no fault.

/** What a post, message or profile shows from now on; a report about one; or the end of the account. */
type Use = { readonly by: string; readonly ids: readonly string[] } | { readonly report: string; readonly of: string } | 'deleted';

/** What log, store and rows say of a picture. */
interface Known {
  readonly by?: string;
  readonly isStored?: true;
  /** Undefined without a row. */
  readonly files?: Encoded['files'] | null;
}

const picturesPerBatch = 500;

/** Compares the store of pictures with the log and the uploads. `finish` throws `MediaStoreUnavailable`. */
export function createMediaCheck(address: StoreAddress, database: Database | undefined, findings: Findings, sorting: Sorting): Check {
  const uses = createSorter<Use>(sorting);
  /** What reports keep from the sweeper while they are open. */
  const evidence = createSorter<readonly string[]>(sorting);
  const pictures = createSorter<Known>(sorting);

  function note(event: DomainEvent, stream: StreamName, place: number): void {
    const show = (by: string, shown: readonly { readonly id: string }[]) => uses.add(stream, place, { by, ids: shown.map(({ id }) => id) });
    if (event.type === 'PostCreated' && event.details?.media) show(`post ${event.postId}`, event.details.media);
    if (event.type === 'PostEdited') show(`post ${event.postId}`, event.details?.media ?? []);
    if (event.type === 'PostDeleted') show(`post ${event.postId}`, []);
    if (event.type === 'AccountDeleted') uses.add(stream, place, 'deleted');
    if (event.type === 'MessageSent' && event.media) show(`message ${event.messageId}`, event.media);
    if (event.type === 'MessageDeleted') show(`message ${event.messageId}`, []);
    if (event.type === 'ReportMade' && event.postId)
      uses.add(userStreamOf(event.userId), place, { report: event.reportId, of: event.postId });
    if (event.type === 'ModerationDecided') for (const id of event.reportIds) evidence.add(id, place, []);
    if (event.type === 'ReportClosed') evidence.add(event.reportId, place, []);
    if (event.type === 'ProfileChanged')
      for (const face of profileImageKinds)
        if (event[face] !== undefined) show(`the ${face} of ${stream}`, event[face] ? [event[face]] : []);
  }

  async function noteShown(): Promise<void> {
    await uses.drain('pictures of users', () => {
      const shown = new Map<string, readonly string[]>();
      return {
        take(use, place) {
          if (use === 'deleted') shown.clear();
          else if ('report' in use) evidence.add(use.report, place, shown.get(`post ${use.of}`) ?? shown.get(`message ${use.of}`) ?? []);
          else if (use.ids.length > 0) shown.set(use.by, use.ids);
          else shown.delete(use.by);
        },
        end() {
          // After those of reports: a fault names the post, while there is one.
          for (const [by, ids] of shown) for (const id of ids) pictures.add(id, 1, { by });
        },
      };
    });
    await evidence.drain('pictures of reports', (report) => {
      let kept: readonly string[] = [];
      return {
        take: (ids) => void (kept = ids),
        end() {
          for (const id of kept) pictures.add(id, 0, { by: `report ${report}` });
        },
      };
    });
  }

  return {
    visit({ stream, commit, events }) {
      for (const [index, event] of events.entries()) note(event, stream, placeOfEvent(commit, index));
    },
    async finish() {
      for await (const id of scanImageIds(address, systemClock, sorting.signal)) pictures.add(id, 0, { isStored: true });
      const hasRows = Boolean((await database?.query({ text: `select where to_regclass('starling.uploads') is not null` }))?.length);
      for await (const page of hasRows ? readUploads(database!) : []) for (const { id, files } of page) pictures.add(id, 0, { files });
      await noteShown();
      await compareStore(address, pictures, hasRows, findings, sorting.signal);
    },
  };
}

/** Without rows only what is missing can be told. */
async function compareStore(
  address: StoreAddress,
  pictures: Sorter<Known>,
  hasRows: boolean,
  findings: Findings,
  signal: AbortSignal,
): Promise<void> {
  const store = storeAt(address, systemClock, { signal });
  const batch = new Map<string, Known>();
  let [used, stored, compared] = [0, 0, 0];

  async function compareBatch(): Promise<void> {
    for await (const { id, variant, key, found } of readFiles(store, batch.keys(), signal)) {
      const { by, files } = batch.get(id)!;
      const written = files?.[variant];
      if (!found && by) findings.found('mediaMissing', `${key} of ${by}`);
      if (found && !by && files === undefined && hasRows) findings.found('mediaUnknown', key);
      if (found && written) {
        compared += 1;
        const how = found.bytes === written.bytes ? 'another SHA-256' : `${found.bytes} bytes instead of ${written.bytes}`;
        if (found.sha256 !== written.sha256) findings.found('mediaDamaged', `${key} of ${by ?? 'an unused upload'}: ${how}`);
      }
    }
    stored += batch.size;
    batch.clear();
  }

  await pictures.drain('pictures', (id) => {
    const known: Known = {};
    return {
      take: (more) => void Object.assign(known, more),
      async end() {
        if (known.by) used += 1;
        if (known.isStored) batch.set(id, known);
        else if (known.by) for (const variant of variants) findings.found('mediaMissing', `${id}.${variant} of ${known.by}`);
        if (batch.size === picturesPerBatch) await compareBatch();
      },
    };
  });
  await compareBatch();
  findings.looked('pictures', { 'in use': used, stored, 'files compared with their SHA-256': compared });
}
