import { tmpdir } from 'node:os';
import { hasCode } from '../../gateway/errors.ts';
import { throttledCommands } from '../../import/sending/throttled-commands.ts';
import { toOptions } from '../../network/integration/migration/batch.ts';
import type { Rejected } from '../../network/integration/migration/outcome.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { createSiteKey } from '../../platform/site-key.ts';
import { withOutputFile } from '../import/output-file.ts';
import { withReport } from '../import/report-file.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { booleanArg, defineOperation, invalidArgument, optional, pathArg, requireReadSide } from '../runtime/operation.ts';
import { waitUntilProjected, waitUntilReadable } from '../runtime/wait.ts';
import { createSpill } from '../sort/spill.ts';
import { migrateFile } from './migrate-file.ts';
import { withLine } from './read-rows.ts';
import { understoodBy } from '../../actors/cluster/members.ts';
import { openSystemStreams } from '../../network/system-streams.ts';

const toReportItem = (rejected: Rejected) => ({ what: rejected.code, count: 1, item: withLine(rejected) });

export const migrateOperation = defineOperation(
  'migrate',
  { rows: pathArg, report: optional(pathArg), deletions: optional(pathArg), update: booleanArg, history: booleanArg, compare: booleanArg },
  async (node, { rows, report, deletions, ...switches }, context) => {
    const options = toOptions(switches);
    if (options === undefined) throw invalidArgument('compare', 'cannot be combined with "update" or "history"');
    const { log, clock, random } = node;
    const { database, caughtUp } = requireReadSide(node);
    const startedAt = clock.monotonicMs();
    const key = await readSiteKey(node.siteKeySource);
    const cluster = { understands: understoodBy(node.membership) };
    const services = {
      database,
      caughtUp,
      clock,
      random,
      namespace: log.namespace,
      logId: log.id,
      evidenceLog: log,
      hasEmbeddedLog: node.embeddedLog !== undefined,
      cluster,
      systemStreams: openSystemStreams({ log, database, clock }, cluster),
      logTail: async () => (await log.tail())?.position,
      commands: throttledCommands(node),
      siteKey: key === undefined ? undefined : createSiteKey(key, random),
    };
    await waitUntilReadable(node, context);
    const spill = createSpill([tmpdir(), node.directory.path]);
    try {
      const summary = await withReport(report, (write) =>
        withOutputFile(deletions, '--deletions', (writeDeletions) =>
          migrateFile({ services, ...options }, rows, {
            ...context,
            spill,
            writeDeletions,
            onRejected: async (rejected) => write?.(rejected.map(toReportItem)),
          }),
        ),
      );
      await waitUntilProjected(node, context);
      return { ...summary, elapsedMs: clock.monotonicMs() - startedAt };
    } catch (cause) {
      if (!(['OVERLOADED', 'TIMEOUT', 'NOT_CAUGHT_UP'] as const).some((code) => hasCode(cause, code))) throw cause;
      throw new OperationFailed('NO_ANSWER', `${(cause as Error).message} Run the import again to continue.`, { cause });
    } finally {
      spill.close();
    }
  },
);
