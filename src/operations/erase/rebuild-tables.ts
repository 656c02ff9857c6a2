import type { DraftEdition } from '../../events/editions.ts';
import { extensionProjectionName } from '../../network/extension/tables/schemas.ts';
import { withoutTimeouts } from '../../projections/postgres/database.ts';
import { load } from '../../projections/replay/load.ts';
import type { ReplayProgress } from '../../projections/replay/progress.ts';
import { rebuild, type ProjectionReplay } from '../../projections/replay/replay.ts';
import { openBackground } from '../runtime/background.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { requireReadSide } from '../runtime/operation.ts';
import type { LockedErasure } from './redact-log.ts';

/**
 * Builds the read models from the draft, and swaps them in if every table equals the live one. The new tables' files have never held the
 * erased content. `catchUp` brings the draft up to the end of the log.
 * @throws {OperationFailed} if a table differs.
 */
export async function rebuildTables(
  { node, scope, operation, assertLockHeld }: LockedErasure,
  draft: DraftEdition,
  catchUp: () => Promise<unknown>,
): Promise<void> {
  const { log, clock, logger, throttle } = node;
  const { projections, database } = requireReadSide(node);
  const background = await openBackground(node, draft.directory);

  const loadFromDraft: typeof load = async (shadows, options) => {
    // Commits past the target are neither compared nor read from the draft. A PostgreSQL crash can move a checkpoint back.
    if (shadows.some(({ targetCommit }) => targetCommit < scope.cutoff))
      throw new OperationFailed('ERASURE_BLOCKED', 'the read models have fallen behind. Nothing was erased: run "starling erase" again');
    await catchUp();
    return (background?.load ?? load)(shadows, { ...options, log: draft.log });
  };

  function onProgress({ phase, eventsDone, eventsTotal }: ReplayProgress): void {
    if (phase === 'loading') operation.report({ phase: 'rebuilding the tables', done: eventsDone, total: eventsTotal, unit: 'events' });
    else if (phase !== 'done') operation.report({ phase: `tables: ${phase}`, done: 0, total: 0, unit: 'events' });
  }

  const ports = { projections, log, database: withoutTimeouts(database), clock, logger, throttle, signal: operation.signal };
  const report = await rebuild(
    { ...ports, requireEqual: true, background: { database, ...background, load: loadFromDraft }, onProgress },
    assertLockHeld,
  ).finally(() => background?.database.close());
  const unequal = report.projections.find(({ outcome }) => outcome !== 'equal');
  if (unequal) throw explain(unequal);
}

function explain({ projection, outcome, detail = 'it is empty', tables }: ProjectionReplay): OperationFailed {
  if (outcome !== 'different')
    return new OperationFailed(
      'ERASURE_BLOCKED',
      `the copy of the log cannot be checked against the read model "${projection}" (${detail}). Nothing was erased: run "starling replay", and then erase again`,
    );
  const names = tables.filter(({ equal }) => !equal).map(({ table }) => table);
  const cause =
    projection === extensionProjectionName
      ? "the extension's rows depend on deleted content: see docs/building/extension-tables.md"
      : 'a redaction rule is wrong: please report this as a bug';
  return new OperationFailed(
    'ERASURE_UNSAFE',
    `the redacted log gives different rows in the read model "${projection}" (${names.join(', ')}). Nothing was erased. Run "starling replay". If it finds no difference, ${cause}`,
  );
}
