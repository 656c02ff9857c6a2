import { describe, expect, it } from 'vitest';
import { silentLogger } from '../../../src/platform/logger.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { findPgBouncer, startPgBouncer } from '../../support/pgbouncer.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from '../../integration/projections/setup.ts';
import { createWriter } from '../../integration/projections/writer.ts';

const binary = await findPgBouncer();
const postgres = usePostgres();

async function startPooler(mode: 'session' | 'transaction' | 'statement'): Promise<string> {
  const { target } = await postgres.createDatabaseAt();
  const pooler = await startPgBouncer(binary!, target, mode);
  postgres.cleanUp(() => pooler.stop());
  return `postgresql://starling@127.0.0.1:${pooler.port}/${target.database}`;
}

describe.skipIf(binary === undefined)('behind PgBouncer (skipped where it is not installed)', () => {
  it('works in session mode', async () => {
    const url = await startPooler('session');
    const database = await openDatabase({ url }, { logger: silentLogger, applicationName: 'mine' });
    postgres.cleanUp(() => database.close());
    const received: string[] = [];
    const stop = await database.listen(
      'news',
      (payload) => received.push(payload),
      () => undefined,
    );
    await database.query({ text: `select pg_notify('news', 'hello')` });
    await eventually(() => received.length === 1, 'the notification has arrived');
    await stop();
    expect(await database.query({ text: 'show enable_seqscan' })).toEqual([{ enable_seqscan: 'off' }]);
    // Nodes use application_name to tell whether other nodes are still connected.
    const sessions = `select application_name as name from pg_stat_activity where pid = pg_backend_pid()`;
    expect(await database.query({ text: sessions })).toEqual([{ name: 'mine' }]);
    const writer = createWriter();
    const { reach } = await postgres.project(writer.log, undefined, database);
    await writer.register(1);
    await reach(await writer.post(1, 1));
  });

  it.each(['transaction', 'statement'] as const)('rejects %s mode and explains the fix', async (mode) => {
    await expect(openDatabase({ url: await startPooler(mode) }, { logger: silentLogger })).rejects.toThrow(
      `PgBouncer in ${mode} mode, but Starling needs dedicated sessions: set pool_mode=session`,
    );
  });
});
