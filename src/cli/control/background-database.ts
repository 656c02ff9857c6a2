import { join } from 'node:path';
import { postgresFolder } from '../../disk/data-directory.ts';
import type { Node } from '../../node/node.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { withLowBackends } from '../verify/step-back.ts';
import { readSideOf } from './job.ts';

/** The indexes of a shorter log are built in moments. */
const commitsMin = 10_000;

/**
 * Connections to the embedded PostgreSQL whose processes get the CPU after all others, for statements that cannot be cut into steps. They are
 * not the node's, since a priority cannot be raised again. Undefined where nobody is served, the log is short, or the node uses another server.
 */
export async function openBackground(node: Node): Promise<Database | undefined> {
  if (!node.pace.isGentle() || ((await node.log.tail())?.position.commit ?? 0) < commitsMin) return undefined;
  const folder = node.directory.inside(postgresFolder);
  const target = await findEmbeddedPostgres(folder);
  if (target === undefined) return undefined;
  const text = `select from pg_settings where name = 'unix_socket_directories' and setting = $1 and current_database() = $2`;
  if ((await readSideOf(node).database.query({ text, values: [target.host, target.database] })).length === 0) return undefined;
  const own = await openDatabase(target, { logger: node.logger, applicationName: 'starling background' });
  return withLowBackends(own, join(folder, 'cluster'));
}
