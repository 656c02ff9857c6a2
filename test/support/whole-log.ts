import { join } from 'node:path';
import type { EventLog, RecordedCommit } from '../../src/events/event-log.ts';
import type { DomainEvent, EventType } from '../../src/events/event-types.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { eventTypes } from '../../src/network/events.ts';

export interface WholeLog {
  readonly id: EventLog['id'];
  readonly namespace: string;
  readonly commits: readonly RecordedCommit[];
  /**
   * Indexes the commits by command id.
   * @throws if a command has two commits.
   */
  byCommand(): Map<string, RecordedCommit>;
  events<Type extends EventType>(type: Type): (Extract<DomainEvent, { type: Type }> & { readonly stream: StreamName })[];
}

/**
 * Reads a data directory's whole log, even while a node is running.
 * @throws if the log or a stream has a gap.
 */
export async function readWholeLog(dataDirectory: string): Promise<WholeLog> {
  const log = await openLmdbLog({
    eventTypes,
    directory: join(dataDirectory, 'log'),
    readOnly: true,
    random: systemRandom,
    logger: silentLogger,
  });
  try {
    const commits = await readAll(log);
    assertUnbroken(commits);
    return {
      id: log.id,
      namespace: log.namespace,
      commits,
      byCommand: () => byCommand(commits),
      events: (type) =>
        commits.flatMap(({ stream, events }) => events.flatMap((event) => (event.type === type ? [{ ...event, stream }] : [])) as never[]),
    };
  } finally {
    await log.close();
  }
}

/** Reads every commit up to the current end of the log. */
export async function readAll(log: EventLog): Promise<RecordedCommit[]> {
  const last = (await log.tail())?.position.commit ?? 0;
  const commits: RecordedCommit[] = [];
  const done = new AbortController();
  if (last === 0) return commits;
  for await (const batch of log.subscribe('start', done.signal)) {
    commits.push(...batch);
    if (commits.length >= last) done.abort();
  }
  return commits;
}

/** Checks the log's invariants independently of its own code. */
function assertUnbroken(commits: readonly RecordedCommit[]): void {
  const streams = new Map<StreamName, { readonly version: number; readonly commit: number; readonly time: number }>();
  for (const [index, { commit, stream, firstVersion, predecessor, time, events }] of commits.entries()) {
    if (commit !== index + 1) throw new Error(`commit ${index + 1} is missing: found commit ${commit} instead`);
    const before = streams.get(stream);
    if (firstVersion !== (before?.version ?? -1) + 1 || predecessor !== (before?.commit ?? null)) {
      throw new Error(`${stream} is broken at commit ${commit}: version ${firstVersion} after commit ${predecessor}`);
    }
    if (before !== undefined && time < before.time) throw new Error(`${stream}: time runs backwards at commit ${commit}`);
    streams.set(stream, { version: firstVersion + events.length - 1, commit, time });
  }
}

function byCommand(commits: readonly RecordedCommit[]): Map<string, RecordedCommit> {
  const found = new Map<string, RecordedCommit>();
  for (const commit of commits) {
    const id = commit.metadata?.commandId;
    if (id === undefined) continue;
    const other = found.get(id);
    if (other) throw new Error(`the command ${id} appears in the log twice: commits ${other.commit} and ${commit.commit}`);
    found.set(id, commit);
  }
  return found;
}
