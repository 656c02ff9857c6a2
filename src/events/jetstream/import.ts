import { toRecordedCommit } from '../codec.ts';
import { readFirst, scanLog } from '../copy/appending-import.ts';
import { assertCopyOf, assertVersionFollows, type SourceLog, type LogImport } from '../copy/log-import.ts';
import { LogCorrupt, type RecordedCommit } from '../event-log.ts';
import { newLogId } from '../ids.ts';
import { headAfter } from '../stream-chain.ts';
import { orUnavailable } from './api.ts';
import { openJetStream } from './log.ts';
import type { JetStreamLogOptions } from './options.ts';
import { natsStreamOf } from './message.ts';
import { markCopy } from './opening/stream.ts';
import { writeCommits } from './write-messages.ts';

/**
 * Opens a log in JetStream as the target of a copy of `source`, or resumes an earlier copy.
 * @throws {NatsUnreachable}
 * @throws {LogUnavailable} if the space contains a different log.
 * @throws {LogCorrupt}
 */
export async function openJetStreamImport(options: JetStreamLogOptions & { readonly source: SourceLog }): Promise<LogImport> {
  const { space, random, source, eventTypes } = options;
  const id = source.dense ? source.id : newLogId(random);
  const { log, descriptor, api } = await openJetStream(options, () => ({ id, namespace: source.namespace, copyOf: source.id }));
  try {
    assertCopyOf(source, descriptor, source.dense, `the space "${space}" in JetStream`);
    const { edition } = descriptor;
    const setUnfinished = (unfinished: boolean) => orUnavailable(markCopy(api, natsStreamOf(space, edition), unfinished));
    const { heads, last, ...existing } = await scanLog(log);
    let { count } = existing;

    /** Gives a commit its number and predecessor in the copy. They differ from those in a source that is not dense. */
    const renumber = (commit: RecordedCommit, index: number): RecordedCommit => {
      const number = count + index + 1;
      const before = heads.get(commit.stream);
      assertVersionFollows(commit, before);
      if (source.dense && commit.commit !== number)
        throw new LogCorrupt(`commit ${number} is missing from the log: found commit ${commit.commit} instead`);
      const copy = toRecordedCommit(number, commit.stream, before, commit, eventTypes);
      heads.set(commit.stream, headAfter(log.id, copy));
      return copy;
    };

    return {
      id: log.id,
      keepsPositions: source.dense,
      count: () => count,
      last: async () => last,
      read: () => readFirst(log, count),
      begin: () => setUnfinished(true),
      async append(commits) {
        await orUnavailable(writeCommits({ ...options, api }, edition, commits.map(renumber)));
        count += commits.length;
      },
      finish: () => setUnfinished(false),
      close: () => log.close(),
    };
  } catch (error) {
    await log.close();
    throw error;
  }
}
