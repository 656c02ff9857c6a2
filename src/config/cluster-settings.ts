import { ConfigError, type Config } from './config.ts';
import { roles as allRoles } from './settings.ts';

/** @throws {ConfigError} if a node with only some roles lacks the settings to reach the rest of its cluster. */
export function requireClusterSettings({ roles, logEngine, natsUrl, databaseUrl }: Config): void {
  if (roles.length === allRoles.length) return;
  const reject = (what: string): never => {
    throw new ConfigError(`--roles: a node that runs only ${roles.join(', ')} ${what}`);
  };
  if (natsUrl === undefined) reject('needs NATS_URL to reach the other nodes');
  if (logEngine === 'lmdb') reject('needs a shared event log: use --log jetstream or --log eventstoredb');
  if (roles.some((role) => role !== 'actors') && databaseUrl === undefined)
    reject("needs DATABASE_URL, the cluster's shared PostgreSQL database");
}
