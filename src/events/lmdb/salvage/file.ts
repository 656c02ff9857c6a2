import { LogUnavailable } from '../../event-log.ts';
import { parseDescriptor, type LogDescriptor } from '../../log-descriptor.ts';
import { decodeAbout } from '../about.ts';
import { unlessDamaged } from '../damage.ts';
import { NumberSet } from '../number-set.ts';
import { readSnapshot } from '../pages/log-file.ts';
import { pageSizes, readMeta } from '../pages/meta.ts';
import { pageHeaderBytes, readBytes, transactionOf, uint64At } from '../pages/page.ts';
import { emptyTable, Snapshot } from '../pages/snapshot.ts';
import { visitFreePages } from '../pages/walk.ts';
import { ScannedCommits, scanPages } from './scan.ts';

export interface SalvagedFile {
  /** The latest transactions whose list of tables is readable, newest first. */
  readonly snapshots: readonly Snapshot[];
  /** True if the first snapshot is known to be the last transaction. */
  readonly isCurrent: boolean;
  readonly scanned: ScannedCommits;
  readonly descriptor: LogDescriptor | undefined;
}

const descriptorStart = Buffer.from('log{"format":');
const tableListMark = Buffer.from('commits\0');

/** Reads every page of the log's file once. */
export async function salvageFile(fd: number, signal?: AbortSignal): Promise<SalvagedFile> {
  const metas = [0, ...pageSizes].flatMap((at) => unlessDamaged(() => readMeta(fd, at)) ?? []);
  const pageBytes = metas[0]?.pageBytes ?? guessPageBytes(fd);
  const current = unlessDamaged(() => readSnapshot(fd));
  const isStale = findStalePages(current);
  const scanned = new ScannedCommits(fd, pageBytes);
  let snapshots: Snapshot[] = [];
  let described: { readonly descriptor: LogDescriptor; readonly transaction: number } | undefined;
  const transactionMax = metas.length === 0 ? Infinity : Math.max(...metas.map(({ transaction }) => transaction)) + (current ? 0 : 1);

  for await (const [number, page] of scanPages(fd, pageBytes, signal)) {
    const transaction = transactionOf(page);
    if (!isStale(number)) scanned.addPage(number, page);
    const descriptor = transaction >= (described?.transaction ?? 0) && findDescriptor(page);
    if (descriptor) described = { descriptor, transaction };
    const meta = metas.find(({ main }) => main.root === number);
    if (!(meta || (!current && transaction <= transactionMax)) || !page.includes(tableListMark)) continue;
    const main = { ...emptyTable, kind: 'main', depth: 1, root: number } as const;
    const snapshot = new Snapshot(fd, {
      pageBytes,
      transaction: transaction === 1 ? (meta?.transaction ?? 1) : transaction,
      lastPage: Infinity,
      free: emptyTable,
      main,
    });
    if (unlessDamaged(() => snapshot.tables))
      snapshots = [...snapshots, snapshot].toSorted((a, b) => b.meta.transaction - a.meta.transaction).slice(0, 2);
  }
  // If a meta page is damaged, the lists of tables of two consecutive transactions take the place of both.
  const [newest, previous] = snapshots.map(({ meta }) => meta);
  const hasBoth = newest !== undefined && previous?.transaction === newest.transaction - 1;
  const areRootsFound = metas.length > 0 && metas.every(({ main }) => snapshots.some(({ meta }) => meta.main.root === main.root));
  return { snapshots, isCurrent: current !== undefined || (hasBoth && areRootsFound), scanned, descriptor: described?.descriptor };
}

/** A page that is not in use may come from a failed transaction, whose commits were never part of the log. */
function findStalePages(current: Snapshot | undefined): (page: number) => boolean {
  if (current === undefined) return () => false;
  const free = new NumberSet();
  unlessDamaged(() => visitFreePages(current, (first, count) => free.add(first, count)));
  return (page) => page > current.meta.lastPage || free.has(page);
}

function findDescriptor(page: Buffer): LogDescriptor | undefined {
  const at = page.lastIndexOf(descriptorStart);
  if (at < 0) return undefined;
  const json = page.subarray(page.indexOf('{', at), page.indexOf('}', at) + 1);
  try {
    return unlessDamaged(() => parseDescriptor(decodeAbout(json).value, 'the log'));
  } catch (error) {
    // Only a checksum tells a newer format from a flipped bit.
    if (error instanceof LogUnavailable && !decodeAbout(json).hasChecksum) return undefined;
    throw error;
  }
}

/** Each page starts with its own number. */
function guessPageBytes(fd: number): number {
  const startsPage = (size: number, number: number) =>
    unlessDamaged(() => uint64At(readBytes(fd, number * size, pageHeaderBytes), 0)) === number;
  return pageSizes.find((size) => [2, 3, 5, 10, 50, 200, 1_000].some((number) => startsPage(size, number))) ?? pageSizes[0]!;
}
