import { expect, test } from 'vitest';
import { asLog, commitsOf } from '../../../../src/operations/log-repair/commits.ts';
import { recreateEvents } from '../../../../src/operations/log-repair/give-up/recreate-events.ts';
import { findReadModels } from '../../../../src/operations/log-repair/read-models.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { usePostgres } from '../../projections/setup.ts';
import { operation } from '../../redaction/erase.ts';
import { writeRandomHistory } from '../../redaction/random-history.ts';
import { createInspector } from './exposure.ts';
import { repair, without } from './plans.ts';

const postgres = usePostgres();

test.for(seedsToRun(1))(
  'after giving up much of a random history, the recreated events alone hide what was hidden (seed %i)',
  async (seed) => {
    const { log, commits } = await writeRandomHistory(seed);
    const history = { ...log, commits };
    const { database, reach } = await postgres.project(log);
    await reach((await log.tail())!.position);
    const readModels = (await findReadModels(database))!;
    const inspect = await createInspector(await postgres.createDatabase());
    const before = new Set(await inspect(history));

    for (const isLost of [(number: number) => number % 3 === 0, (number: number) => number > commits.length / 2]) {
      const { commits: repaired, loss } = await repair(
        without(history, ...commits.map(({ commit }) => commit).filter(isLost)),
        [],
        readModels,
      );
      const after = await inspect({ ...history, commits: repaired.slice(0, commits.length + loss!.recreated.length) });
      // These messages list arbitrary recipients, so a group that loses its first one gets other founders.
      expect.soft(after.filter((line) => !before.has(line) && !line.includes('is in group'))).toEqual([]);
      const { covered } = await recreateEvents(asLog(commitsOf(repaired), log), readModels, operation);
      expect.soft(covered, 'a row that `ifLost` selects does not fit its event').toContain('UserBlocked');
    }
  },
);
