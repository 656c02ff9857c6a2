import { readFile, readdir, readlink } from 'node:fs/promises';
import type { DraftEdition } from '../../src/events/editions.ts';
import type { EventLog, NewCommit, RecordedCommit, StreamHead } from '../../src/events/event-log.ts';
import type { StreamName } from '../../src/events/ids.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';

/** The word that `redact` removes. */
export const secret = 'xylophagous';

export const streamOf = (number: number) => `user-0a0a0a0a-0000-5000-8000-${String(number).padStart(12, '0')}` as StreamName;

export function postOf(text: string): NewCommit {
  return { events: [{ type: 'PostCreated', postId: '01928374-1234-7abc-8def-0123456789ab' as PostId, text }], time: 1 };
}

export function redact(commit: RecordedCommit): RecordedCommit {
  return JSON.stringify(commit).includes(secret) ? { ...commit, events: postOf('redacted').events } : commit;
}

export async function appendPost(log: EventLog, stream: number, text: string): Promise<StreamHead> {
  return log.append(streamOf(stream), await log.head(streamOf(stream)), postOf(text));
}

/** Appends one post to each of the first `streams` streams. */
export function appendPosts(log: EventLog, streams: number, text: string): Promise<StreamHead[]> {
  return Promise.all(Array.from({ length: streams }, (_, stream) => appendPost(log, stream, text)));
}

/** Collects batches until they end, or until they include the commit `last`. */
export async function collect(batches: AsyncIterable<readonly RecordedCommit[]>, last = Infinity): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  for await (const batch of batches) {
    commits.push(...batch);
    if ((commits.at(-1)?.commit ?? 0) >= last) break;
  }
  return commits;
}

export async function allCommits(log: EventLog): Promise<RecordedCommit[]> {
  const tail = await log.tail();
  return tail === undefined ? [] : collect(log.subscribe('start', new AbortController().signal), tail.position.commit);
}

export async function redactedDraft(log: EventLog): Promise<DraftEdition> {
  const draft = await log.editions!.begin();
  await draft.append((await allCommits(log)).map(redact));
  return draft;
}

/** Replaces the log with an edition that lacks `secret`. */
export async function rewrite(log: EventLog): Promise<void> {
  await (await redactedDraft(log)).activate();
  await log.editions!.removeOthers();
}

/** The contents of the embedded log's directory when it has no draft. */
export const logFiles = ['journal', 'log.mdb', 'log.mdb-lock'];

/** Lists the deleted files of a directory that this process still has open or mapped. Linux only. */
export async function deletedFilesInUse(directory: string): Promise<string[]> {
  const open = await Promise.all((await readdir('/proc/self/fd')).map((fd) => readlink(`/proc/self/fd/${fd}`).catch(() => '')));
  const mapped = (await readFile('/proc/self/maps', 'utf8')).split('\n');
  return [...open, ...mapped].filter((line) => line.includes(directory) && line.endsWith('(deleted)'));
}
