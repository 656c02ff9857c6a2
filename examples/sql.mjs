// Runs an SQL statement in the embedded PostgreSQL of a running site, and prints each row as a line of JSON.
// Usage: node sql.mjs DATA_DIRECTORY 'select handle from users'
import { readFile } from 'node:fs/promises';
import pg from 'pg';

const [data, sql] = process.argv.slice(2);
try {
  // The fifth line of this file names the folder of the server's socket.
  const host = (await readFile(`${data}/postgres/cluster/postmaster.pid`, 'utf8')).split('\n')[4];
  const client = new pg.Client({ host, port: 5432, user: 'starling', database: 'postgres' });
  await client.connect();
  // The schema of the read models has their version in its name, as in network5.
  await client.query(
    `select set_config('search_path', projection, false) from starling.checkpoints where projection ~ '^network\\d+$' order by version desc limit 1`,
  );
  const { command, rowCount, rows } = await client.query(sql).finally(() => client.end());
  for (const row of rows) console.log(JSON.stringify(row));
  if (command !== 'SELECT') console.log(command, rowCount ?? '');
} catch (error) {
  console.error(error.code === 'ENOENT' ? `Starling is not running on ${data}. Start it with --data ${data}.` : error.message);
  process.exitCode = 1;
}
