// Counts the work that PostgreSQL does for an action. Unlike times, these counts do not depend on the machine or its load.
//
// The counts come from auto_explain, which sends the executed plan of each statement to its client as a notice. It ships with PostgreSQL,
// like pg_stat_statements, but needs no restart and also reports the rows that a statement read and discarded.

import pg from 'pg';

export interface DatabaseCost {
  readonly statements: number;
  /** Accesses to shared buffers, whether or not the page was cached. */
  readonly buffers: number;
  /** Rows read from tables and indexes, at least one per search. An index-only scan can read hundreds of them in one buffer access. */
  readonly rows: number;
  /** Each statement, the most expensive first. */
  readonly details: readonly StatementCost[];
}

export interface StatementCost {
  readonly text: string;
  readonly buffers: number;
  readonly rows: number;
  /** The rows read from each index or table. */
  readonly scans: Readonly<Record<string, number>>;
}

interface PlanNode {
  readonly 'Node Type': string;
  readonly 'Relation Name'?: string;
  readonly 'Index Name'?: string;
  readonly 'Subplan Name'?: string;
  readonly 'CTE Name'?: string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly 'Rows Removed by Index Recheck'?: number;
  readonly 'Shared Hit Blocks': number;
  readonly 'Shared Read Blocks': number;
  readonly Plans?: readonly PlanNode[];
}

const startExplaining = `load 'auto_explain'; set auto_explain.log_min_duration = 0; set auto_explain.log_analyze = on;
  set auto_explain.log_buffers = on; set auto_explain.log_timing = off; set auto_explain.log_format = json;
  set auto_explain.log_level = notice; set auto_explain.log_nested_statements = on`;
const stopExplaining = 'set auto_explain.log_min_duration = -1';

// These run on timers, so their number depends on how long the action takes.
const polledTables = /^(leases|checkpoints|pg_\w+)$/;
const backgroundStatements = [
  /\b(into|update|delete from) statistics\w*\./,
  /\bstatistics\w*\.seconds\b/,
  /^update trackers\.sources source set reader/,
  /^select id from trackers\.trackers where exists/,
  /^select defined\.id as "trackerId"/,
  /^\s*\(select muter as owner/,
  /\bstarling\.damage\b/,
  /from starling\.uploads where files is null/,
  /ends_at::float8 as due/,
  /^with found as \(select token_hash, user_id, expires_at/,
];

/**
 * Measures the statements that this process sends during `action` and the projection of its events. Nothing else may use the system in the
 * meantime. A request that a gateway serves from its cache costs nothing.
 */
export async function measureDatabaseCost(system: { caughtUp(): Promise<void> }, action: () => Promise<unknown>): Promise<DatabaseCost> {
  const details: StatementCost[] = [];
  await system.caughtUp();
  const stop = explainStatements((text, plan) => {
    const nodes = flatten(plan);
    const isPolling = nodes.flatMap((node) => node['Relation Name'] ?? []).every((table) => polledTables.test(table));
    if (!isPolling && !backgroundStatements.some((pattern) => pattern.test(text.replace(/\s+/g, ' ')))) details.push(costOf(text, nodes));
  });
  try {
    await action();
    await system.caughtUp();
  } finally {
    await stop();
  }
  return totalCost(details);
}

export function totalCost(details: readonly StatementCost[]): DatabaseCost {
  return {
    statements: details.length,
    buffers: sum(details.map(({ buffers }) => buffers)),
    rows: sum(details.map(({ rows }) => rows)),
    details: details.toSorted((a, b) => b.buffers + b.rows - a.buffers - a.rows),
  };
}

/** Turns auto_explain on for each connection while it is borrowed from a pool, until the returned function is called. */
function explainStatements(onPlan: (text: string, plan: PlanNode) => void): () => Promise<void> {
  const pools = pg.Pool.prototype as { connect: (this: pg.Pool) => Promise<pg.PoolClient> };
  const { connect } = pools;
  const releases: Promise<void>[] = [];
  pools.connect = async function () {
    // The queries of a function are reported before the statement that called it, whose buffers include theirs.
    const nested: PlanNode[] = [];
    const onNotice = ({ message = '', where }: { readonly message?: string | undefined; readonly where?: string | undefined }) => {
      if (!message.startsWith('duration:')) return;
      const { 'Query Text': text, Plan: plan } = JSON.parse(message.slice(message.indexOf('{')));
      if (where?.includes('PL/pgSQL function')) nested.push(plan);
      else onPlan(text, { ...plan, Plans: [...(plan.Plans ?? []), ...nested.splice(0)] });
    };
    const client = await connect.call(this);
    const release = client.release.bind(client);
    await client.query(startExplaining).catch((cause: unknown) => {
      release(true);
      throw cause;
    });
    client.on('notice', onNotice);
    releases.push(
      new Promise((resolve) => {
        client.release = (failure) => {
          client.off('notice', onNotice);
          client.query(stopExplaining).then(() => release(failure), release);
          resolve();
        };
      }),
    );
    return client;
  };
  return async () => {
    pools.connect = connect;
    // A checkpoint is announced on another connection, possibly before the plans of its transaction have been read.
    await Promise.all(releases);
  };
}

function costOf(text: string, nodes: readonly PlanNode[]): StatementCost {
  const scans: Record<string, number> = {};
  for (const node of nodes) {
    const source = node['Index Name'] ?? node['Relation Name'];
    const rowsPerLoop = node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0) + (node['Rows Removed by Index Recheck'] ?? 0);
    // A search for the next key finds another user's row or none, depending on the random ids, so both count as one row.
    if (source && node['Actual Loops'] > 0 && node['Node Type'].endsWith('Scan'))
      scans[source] = (scans[source] ?? 0) + Math.round(Math.max(rowsPerLoop, 1) * node['Actual Loops']);
  }
  // The root includes the buffers of its children, except for the writes in a `with` clause whose results nothing reads.
  const read = new Set(nodes.filter((node) => node['Actual Loops'] > 0).map((node) => `CTE ${node['CTE Name']}`));
  const roots = nodes.filter((node, index) => index === 0 || (node['Node Type'] === 'ModifyTable' && !read.has(node['Subplan Name']!)));
  const buffers = sum(roots.map((node) => node['Shared Hit Blocks'] + node['Shared Read Blocks']));
  return { text, buffers, rows: sum(Object.values(scans)), scans };
}

const flatten = (node: PlanNode): PlanNode[] => [node, ...(node.Plans ?? []).flatMap(flatten)];

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
