import { findOtherSchemas } from '../../../network/extension/tables/schemas.ts';
import type { Node } from '../../../node/node.ts';
import { retryWhileLocked, type ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import { dropSchema } from '../../../projections/replay/shadow.ts';
import { findCheckpoint, lockSchemas, notifySwap } from '../../../projections/runner/checkpoints.ts';
import { requireReadSide } from '../../runtime/operation.ts';

/** Long enough for autovacuum to yield. No request reads these tables, but a starting node waits for the schema lock. */
const lockTimeoutMs = 1_500;

/** Drops the read models that were not rebuilt from the redacted log, and explains which ones it had to keep. */
export async function dropStaleSchemas(node: Node, ports: ScrubPorts): Promise<string[]> {
  const { database } = ports;
  const { projections } = requireReadSide(node);
  const extensions = await findOtherSchemas(database, projections);
  const unusedExtensions = extensions.filter(({ isLeased }) => !isLeased).map(({ schema }) => schema);
  const former = projections.flatMap(({ formerSchemas = [] }) => formerSchemas);
  const all = [...former, ...[...projections, ...extensions].map(({ schema }) => schema)];

  for (const schema of [...former, ...unusedExtensions, ...all.flatMap((name) => [`${name}_old`, `${name}_shadow`])]) {
    if ((await findCheckpoint(database, schema)) === undefined) continue;
    await retryWhileLocked(ports, schema, () =>
      database.transaction({}, async (db) => {
        await lockSchemas(db);
        await db.query({ text: `set local lock_timeout = ${lockTimeoutMs}` });
        await dropSchema(db, schema);
        if (!unusedExtensions.includes(schema)) return;
        await db.query({ text: 'delete from starling.leases where projection = $1', values: [schema] });
        // Gateways must forget the position that the tables had reached.
        await notifySwap(db);
      }),
    );
  }
  return extensions
    .filter(({ isLeased }) => isLeased)
    .map(
      ({ name, version }) =>
        `The tables of the extension "${name}" (version ${version}) were not rebuilt, because only other nodes have loaded it. ` +
        'Run the erasure again on one of those nodes.',
    );
}
