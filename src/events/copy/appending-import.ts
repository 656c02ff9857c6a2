import { LogCorrupt, type EventLog, type RecordedCommit, type StreamHead } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';
import type { StreamName } from '../ids.ts';
import { assertVersionFollows, type LogImport } from './log-import.ts';

export interface AppendingImportOptions {
  /** Sets or clears the log's "unfinished copy" flag. */
  readonly setUnfinished: (unfinished: boolean) => Promise<void>;
}

/**
 * Imports into a log by appending one commit at a time, which preserves the source's order. Scans the target first, so that a copy can
 * resume.
 * @throws {LogCorrupt}
 * @throws {LogUnavailable}
 */
export async function openAppendingImport(log: EventLog, { setUnfinished }: AppendingImportOptions): Promise<LogImport> {
  const existing = await scanLog(log);
  const { heads } = existing;
  let { count } = existing;

  async function append(commit: RecordedCommit): Promise<void> {
    const { stream, time, metadata, events } = commit;
    const previousHead = heads.get(stream);
    assertVersionFollows(commit, previousHead);
    const head = await log.append(stream, previousHead ?? 'no-stream', { time, events, ...(metadata && { metadata }) });
    const version = commit.firstVersion + events.length - 1;
    if (head.version !== version) throw new LogCorrupt(`${stream}: version ${version} became ${head.version} in the copy`);
    heads.set(stream, head);
    count += 1;
  }

  return {
    id: log.id,
    keepsPositions: false,
    count: () => count,
    last: async () => existing.last,
    read: () => readFirst(log, count),
    begin: () => setUnfinished(true),
    async append(commits) {
      for (const commit of commits) await append(commit);
    },
    finish: () => setUnfinished(false),
    close: () => log.close(),
  };
}

/** Implements `LogImport.read`. */
export async function* readFirst(log: EventLog, count: number): AsyncGenerator<RecordedCommit> {
  let remaining = count;
  if (remaining === 0) return;
  for await (const batch of log.subscribe('start', new AbortController().signal)) {
    yield* batch;
    remaining -= batch.length;
    if (remaining <= 0) return;
  }
}

/** Scans the whole log, and returns the commit count, the last commit and the head of every stream. */
export async function scanLog(log: EventLog) {
  const heads = new Map<StreamName, StreamHead>();
  let count = 0;
  let last: RecordedCommit | undefined;
  const end = (await log.tail())?.position.commit ?? 0;
  if (end === 0) return { heads, count, last };
  const done = new AbortController();
  for await (const batch of log.subscribe('start', done.signal)) {
    for (const commit of batch) heads.set(commit.stream, headAfter(log.id, commit));
    count += batch.length;
    last = batch.at(-1);
    if (last !== undefined && last.commit >= end) done.abort();
  }
  return { heads, count, last };
}
