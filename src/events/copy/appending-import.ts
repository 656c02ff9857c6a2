import { LogCorrupt } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';
import type { EventLog, RecordedCommit, StreamHead } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { assertVersionFollows } from './log-import.ts';
import type { LogImport } from './log-import.ts';

export interface AppendingImportOptions {
  /** Marks the log as unfinished, or no longer. */
  readonly mark: (unfinished: boolean) => Promise<void>;
  /** Both logs number their commits one by one, so that each keeps its number. */
  readonly keepsPositions: boolean;
}

/**
 * Fills a log by appending to it, one commit after the other, so that they keep the order of the source. First reads what is there already.
 * @throws {LogCorrupt} @throws {LogUnavailable}
 */
export async function openAppendingImport(log: EventLog, { mark, keepsPositions }: AppendingImportOptions): Promise<LogImport> {
  const present = await readWhole(log);
  const { heads } = present;
  let { count } = present;

  async function append(commit: RecordedCommit): Promise<void> {
    const { stream, time, metadata, events } = commit;
    const before = heads.get(stream);
    assertVersionFollows(commit, before);
    if (keepsPositions && commit.commit !== count + 1)
      throw new LogCorrupt(`commit ${count + 1} is missing from the log: ${commit.commit} stands in its place`);
    const head = await log.append(stream, before ?? 'no-stream', { time, events, ...(metadata && { metadata }) });
    const version = commit.firstVersion + events.length - 1;
    if (head.version !== version) throw new LogCorrupt(`${stream}: version ${version} became ${head.version} in the copy`);
    if (keepsPositions && head.position.commit !== commit.commit)
      throw new LogCorrupt(
        `commit ${commit.commit} became commit ${head.position.commit} in the copy, since somebody else writes there: remove it, and begin again`,
      );
    heads.set(stream, head);
    count += 1;
  }

  return {
    id: log.id,
    keepsPositions,
    count: () => count,
    last: async () => present.last,
    begin: () => mark(true),
    async append(commits) {
      for (const commit of commits) await append(commit);
    },
    finish: () => mark(false),
    close: () => log.close(),
  };
}

/** Reads all commits once: how many there are, the last one, and where each stream ends. */
async function readWhole(log: EventLog) {
  const heads = new Map<StreamName, StreamHead>();
  let count = 0;
  let last: RecordedCommit | undefined;
  const end = (await log.tail())?.position.commit ?? 0;
  if (end === 0) return { heads, count, last };
  const enough = new AbortController();
  for await (const batch of log.subscribe('start', enough.signal)) {
    for (const commit of batch) heads.set(commit.stream, headAfter(log.id, commit));
    count += batch.length;
    last = batch.at(-1);
    if (last !== undefined && last.commit >= end) enough.abort();
  }
  return { heads, count, last };
}
