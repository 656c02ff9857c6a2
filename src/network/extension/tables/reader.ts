import { limits } from '../../../config/limits.ts';
import type { Position } from '../../../events/position.ts';
import { apiError } from '../../../gateway/errors.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { waitForPosition } from '../../model/read-your-writes.ts';
import { createFreshnessCheck, type FreshnessPorts } from './freshness.ts';
import { runQuery } from './query.ts';
import { extensionProjectionName, schemaOf, type TablesDeclaration } from './schemas.ts';

/** A gateway's access to an extension's tables. */
export interface ExtensionTables {
  /**
   * Call this before `sql`, even without a position.
   * @throws NOT_CAUGHT_UP after a timeout, or immediately if the tables are known to be incomplete.
   */
  waitFor(position: Position | undefined): Promise<void>;
  /**
   * @throws {QueryFailed}
   * @throws OVERLOADED if the extension's other queries keep its share of the connections busy.
   */
  sql(text: string, values: readonly unknown[]): Promise<object[]>;
}

/** Returns undefined if the extension declares no tables. */
export function openTables(extension: TablesDeclaration, ports: FreshnessPorts): ExtensionTables | undefined {
  if (Object.keys(extension.tables).length === 0) return undefined;
  const { database, log, caughtUp, clock } = ports;
  const schema = schemaOf(extension);
  const assertFresh = createFreshnessCheck(schema, ports);
  const connections = new Semaphore(Math.ceil(database.poolSize * limits.extensionConnectionShareMax));
  return {
    async waitFor(position) {
      await assertFresh();
      await waitForPosition({ logId: log.id, caughtUp }, [extensionProjectionName], position);
    },
    async sql(text, values) {
      if (connections.size >= limits.extensionQueriesPendingMax) throw apiError('OVERLOADED');
      const startBy = clock.monotonicMs() + limits.extensionQueryTimeoutMs;
      return connections.run(() => {
        if (clock.monotonicMs() > startBy) throw apiError('OVERLOADED');
        return runQuery(database, schema, text, values);
      });
    },
  };
}
