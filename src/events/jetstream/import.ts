import { openAppendingImport } from '../copy/appending-import.ts';
import { assertCopyOf } from '../copy/log-import.ts';
import type { CopiedLog, LogImport } from '../copy/log-import.ts';
import { newLogId } from '../ids.ts';
import { orUnavailable } from './api.ts';
import { openJetStream } from './log.ts';
import type { JetStreamLogOptions } from './options.ts';
import { markCopy } from './opening/stream.ts';

/**
 * Opens a log in JetStream to copy `source` into: a new one, or what an earlier copy of the same source has left. Commits are appended one after the other, so
 * that each gets the number that it has in the source.
 * @throws {NatsUnreachable} @throws {LogUnavailable} when another log stands there. @throws {LogCorrupt}
 */
export async function openJetStreamImport(options: JetStreamLogOptions & { readonly source: CopiedLog }): Promise<LogImport> {
  const { space, random, source } = options;
  const id = source.dense ? source.id : newLogId(random);
  const { log, about, api } = await openJetStream(options, () => ({ id, namespace: source.namespace, copyOf: source.id }));
  try {
    assertCopyOf(source, about, source.dense, `the space "${space}" in JetStream`);
    const mark = (unfinished: boolean) => orUnavailable(markCopy(api, space, unfinished));
    return await openAppendingImport(log, { mark, keepsPositions: source.dense });
  } catch (error) {
    await log.close();
    throw error;
  }
}
