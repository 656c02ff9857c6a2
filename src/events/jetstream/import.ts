import { openAppendingImport } from '../copy/appending-import.ts';
import { assertCopyOf } from '../copy/log-import.ts';
import type { SourceLog, LogImport } from '../copy/log-import.ts';
import { newLogId } from '../ids.ts';
import { orUnavailable } from './api.ts';
import { openJetStream } from './log.ts';
import type { JetStreamLogOptions } from './options.ts';
import { markCopy } from './opening/stream.ts';

/**
 * Opens a log in JetStream as the target of a copy of `source`, or resumes an earlier copy. Commits are appended sequentially, so that they
 * keep their numbers.
 * @throws {NatsUnreachable}
 * @throws {LogUnavailable} if the space contains a different log.
 * @throws {LogCorrupt}
 */
export async function openJetStreamImport(options: JetStreamLogOptions & { readonly source: SourceLog }): Promise<LogImport> {
  const { space, random, source } = options;
  const id = source.dense ? source.id : newLogId(random);
  const { log, descriptor, api } = await openJetStream(options, () => ({ id, namespace: source.namespace, copyOf: source.id }));
  try {
    assertCopyOf(source, descriptor, source.dense, `the space "${space}" in JetStream`);
    const setUnfinished = (unfinished: boolean) => orUnavailable(markCopy(api, space, unfinished));
    return await openAppendingImport(log, { setUnfinished, keepsPositions: source.dense });
  } catch (error) {
    await log.close();
    throw error;
  }
}
