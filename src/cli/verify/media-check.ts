import { systemClock } from '../../clock.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import type { StreamName } from '../../events/ids.ts';
import { variants } from '../../media/picture.ts';
import type { Encoded } from '../../media/picture.ts';
import { listPictures, storeAt } from '../../media/storage.ts';
import type { StoreAddress } from '../../media/store/address.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { faces } from '../../network/accounts/events.ts';
import { readUploads } from '../../network/media/uploads.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { JobContext } from '../control/server.ts';
import type { Findings } from './findings.ts';

// The log says which files must be there, and the rows of uploads what is in them. Log, store and rows are read in this order, as by a backup: so what
// people upload meanwhile is no fault.

/** Compares the store of pictures with the log and the uploads. */
export function createMediaCheck(address: StoreAddress, findings: Findings) {
  /** Of each user: the ids of pictures, by what shows them. */
  const uses = new Map<StreamName, Map<string, readonly string[]>>();
  /** What open reports keep from the sweeper. */
  const evidence = new Map<string, readonly string[]>();
  return {
    visit({ stream, events }: RecordedCommit): void {
      const show = (by: string, pictures: readonly { readonly id: string }[]) => {
        const ids = pictures.map(({ id }) => id);
        uses.set(stream, (uses.get(stream) ?? new Map()).set(by, ids));
      };
      for (const event of events) {
        if (event.type === 'PostCreated' && event.details?.media) show(`post ${event.postId}`, event.details.media);
        if (event.type === 'PostEdited') show(`post ${event.postId}`, event.details?.media ?? []);
        if (event.type === 'PostDeleted') uses.get(stream)?.delete(`post ${event.postId}`);
        if (event.type === 'AccountDeleted') uses.delete(stream);
        if (event.type === 'MessageSent' && event.media) show(`message ${event.messageId}`, event.media);
        if (event.type === 'MessageDeleted') uses.get(stream)?.delete(`message ${event.messageId}`);
        if (event.type === 'ReportMade') {
          const shown = uses.get(userStreamOf(event.userId));
          evidence.set(`report ${event.reportId}`, shown?.get(`post ${event.postId}`) ?? shown?.get(`message ${event.postId}`) ?? []);
        }
        if (event.type === 'ModerationDecided') for (const id of event.reportIds) evidence.delete(`report ${id}`);
        if (event.type === 'ReportClosed') evidence.delete(`report ${event.reportId}`);
        if (event.type === 'ProfileChanged')
          for (const face of faces) if (event[face] !== undefined) show(`the ${face} of ${stream}`, event[face] ? [event[face]] : []);
      }
    },
    /** @throws {MediaStoreUnavailable} */
    async finish(database: Database | undefined, context: JobContext): Promise<void> {
      const shownBy = new Map<string, string>();
      for (const some of [evidence, ...uses.values()]) for (const [by, ids] of some) for (const id of ids) shownBy.set(id, by);
      const hasUploads = await database?.query({ text: `select where to_regclass('starling.uploads') is not null` });
      await compareStore(address, shownBy, hasUploads?.length ? database : undefined, findings, context);
    },
  };
}

/** Without a database only what is missing can be told. */
async function compareStore(
  address: StoreAddress,
  shownBy: ReadonlyMap<string, string>,
  database: Database | undefined,
  findings: Findings,
  { signal, report }: JobContext,
): Promise<void> {
  const store = storeAt(address, systemClock);
  const left = await listPictures(address, systemClock, signal);
  const stored = left.size;
  let [done, compared] = [0, 0];

  async function compare(ids: Iterable<string>, rows?: ReadonlyMap<string, Encoded['files'] | null>): Promise<void> {
    for await (const { id, variant, key, found } of readFiles(store, ids, signal)) {
      const [by, written] = [shownBy.get(id), rows?.get(id)?.[variant]];
      if (!found && by) findings.found('mediaMissing', `${key} of ${by}`);
      if (found && !by && !rows && database) findings.found('mediaUnknown', key);
      if (found && written) {
        compared += 1;
        const how = found.bytes === written.bytes ? 'another SHA-256' : `${found.bytes} bytes instead of ${written.bytes}`;
        if (found.sha256 !== written.sha256) findings.found('mediaDamaged', `${key} of ${by ?? 'an unused upload'}: ${how}`);
      }
      report({ phase: 'pictures', done: ++done, total: variants.length * stored, unit: 'files' });
    }
  }

  for (const [id, by] of shownBy)
    if (!left.has(id)) for (const variant of variants) findings.found('mediaMissing', `${id}.${variant} of ${by}`);
  for await (const page of database ? readUploads(database) : []) {
    const rows = new Map(page.filter(({ id }) => left.has(id)).map(({ id, files }) => [id, files]));
    for (const id of rows.keys()) left.delete(id);
    await compare(rows.keys(), rows);
  }
  await compare(left);
  findings.looked('pictures', { 'in use': shownBy.size, stored, 'files compared with their SHA-256': compared });
}
