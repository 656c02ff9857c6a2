import { unpackCommitNumber } from '../../events/position.ts';
import { fullSpeed } from '../../platform/throttle.ts';
import { load } from '../replay/load.ts';
import { finishShadow } from '../replay/shadow.ts';
import { cleanUpStep } from '../runner/apply.ts';
import { buildInShadow, type LoadContext } from './build.ts';

/** Fills an empty read model with the bulk loader. It is not throttled, because requests are waiting for the result. */
export function loadFromLog(targetCommit: number, context: LoadContext): Promise<void> {
  const { projection, log, clock, signal, report } = context;
  return buildInShadow(context, async (database, held) => {
    const count = (): void =>
      report({ phase: 'loading the event log', done: unpackCommitNumber(held.place ?? '0'), total: targetCommit, unit: 'commits' });
    count();
    const [afterLoad] = await load([{ projection, held, targetCommit }], { log, database, clock, signal, throttle: fullSpeed, count });
    report({ phase: 'building indexes', done: 0, total: 0, unit: 'tables' });
    await finishShadow(database, { projection, held }, afterLoad!, fullSpeed);
    while (await cleanUpStep(database, projection, held)) signal.throwIfAborted();
  });
}
