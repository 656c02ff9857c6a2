import { newNodeId } from '../../support/node-id.ts';
import { afterAll, afterEach, beforeAll } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import type { Position } from '../../../src/events/position.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { createCaughtUp } from '../../../src/projections/runner/caught-up.ts';
import { createQueries, type Queries } from '../../support/queries.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import { stateTableSql, networkProjection } from '../../../src/network/tables.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { startProjection, type RunningProjection } from '../../../src/projections/runner/runner.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import { searchProjection } from '../../../src/network/feeds/search/projection.ts';
import { startTestPostgres, type TestPostgres } from '../../support/postgres.ts';

export const allProjections = [networkProjection, statisticsProjection, searchProjection] as const;

/** Provides one PostgreSQL for the test file, and cleans up after each test. For `own`, see `startTestPostgres`. */
export function usePostgres({ own = false } = {}) {
  let postgres: TestPostgres;
  const cleanUps: (() => Promise<unknown>)[] = [];
  beforeAll(async () => {
    postgres = await startTestPostgres({ own });
  });
  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0).toReversed()) await cleanUp();
  });
  afterAll(() => postgres.stop());
  // Databases are closed after each test to stay within the connection limit.
  const createDatabaseAt = async () => {
    const created = await postgres.createDatabase();
    cleanUps.push(() => created.database.close());
    await migrateSchema(created.database, stateTableSql);
    return created;
  };
  const createDatabase = async () => (await createDatabaseAt()).database;
  const fixture = {
    get server() {
      return postgres.server;
    },
    createDatabase,
    createDatabaseAt,
    /** Runs projections until the test ends, in a new database unless `on` is given. */
    project: async (log: EventLog, projections: readonly Projection[] = allProjections, on?: Database): Promise<Projected> => {
      const database = on ?? (await createDatabase());
      const readModel = createQueries(database, log.id);
      const caughtUp = createCaughtUp({ readModel, clock: systemClock });
      const common = { log, database, clock: systemClock, logger: silentLogger, metrics: createMetrics(), caughtUp };
      const running = await Promise.all(projections.map((projection) => startProjection({ nodeId: newNodeId(), projection, ...common })));
      cleanUps.push(async () => {
        caughtUp.close();
        await Promise.all(running.map((each) => each.stop()));
      });
      const reach = async (position: Position, timeoutMs = 20_000) => {
        const names = projections.map(({ name }) => name);
        if (!(await caughtUp.waitFor(names, position, timeoutMs))) {
          const states = await Promise.all(running.map((each) => each.status()));
          throw new Error(`not caught up with ${position.commit}: ${JSON.stringify(states)}`);
        }
      };
      return { database, readModel, caughtUp, running, reach };
    },
    cleanUp: (work: () => Promise<unknown>) => cleanUps.push(work),
  };
  /**
   * Projects a log once, and returns a function that clones the resulting database. No projections run on the clones, so tests can corrupt
   * them.
   */
  const copiesOf = (write: () => Promise<EventLog>) => {
    const createTemplate = async () => {
      const log = await write();
      const { database, target } = await postgres.createDatabase();
      await migrateSchema(database, stateTableSql);
      const { reach, running } = await fixture.project(log, allProjections, database);
      await reach((await log.tail())!.position);
      for (const each of running) await each.stop();
      await database.close();
      return { log, template: target.database };
    };
    let cached: ReturnType<typeof createTemplate> | undefined;
    return async () => {
      const { log, template } = await (cached ??= createTemplate());
      const { database } = await postgres.createDatabase({ template });
      cleanUps.push(() => database.close());
      return { log, database };
    };
  };
  return Object.assign(fixture, { copiesOf });
}

export interface Projected {
  readonly database: Database;
  readonly readModel: Queries;
  readonly caughtUp: ReturnType<typeof createCaughtUp>;
  readonly running: readonly RunningProjection[];
  /** Resolves once all projections have reached the position. */
  reach(position: Position, timeoutMs?: number): Promise<void>;
}
