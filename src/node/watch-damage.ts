import type { EventLog } from '../events/event-log.ts';
import { readBackupStatus } from '../network/instance/damage/backups.ts';
import { damageParts, parseDamage, type Damage } from '../network/instance/damage/damage.ts';
import { remedies } from '../network/instance/damage/describe.ts';
import { applyNotes } from '../network/instance/damage/notes.ts';
import { readDamage, reportDamage, type KnownDamage } from '../network/instance/damage/record.ts';
import type { DamageReporter } from '../network/instance/damage/reporter.ts';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Database } from '../projections/postgres/database.ts';
import { damageSubject } from '../transport/subjects.ts';
import type { Transport } from '../transport/transport.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

export interface NodeDamage extends Pick<DamageReporter, 'observe'> {
  /** Returns the known damage of the whole site. While the record is out of reach, it returns what this node knows. */
  read(): Promise<readonly KnownDamage[]>;
}

interface Ports {
  readonly reporter: DamageReporter;
  readonly database: Database | undefined;
  readonly log: EventLog;
  readonly directory: DataDirectory;
  readonly bareTransport: Transport;
  readonly space: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

const requestTimeoutMs = 1_000;
/** The metrics are needed most while PostgreSQL hangs. */
const scrapeTimeoutMs = 500;

const toMessage = (body: readonly Damage[]) => ({ type: 'Damage', format: 1, body });

/** Connects a node to the record of known damage. A node without a database reaches it through any node that has one. */
export async function watchDamage(ports: Ports, stack: ShutdownStack): Promise<NodeDamage> {
  const { reporter, database, directory, bareTransport: transport, space, clock, logger, metrics } = ports;
  let known: readonly KnownDamage[] = [];

  const takeNotes = (db: Database) =>
    applyNotes(directory.path, db, clock).catch((error: unknown) =>
      logger.warn({ error: String(error) }, 'could not update the record of damage from the data directory'),
    );

  /** Adds to the record, and returns all of it. */
  async function exchange(found: readonly Damage[]): Promise<readonly KnownDamage[]> {
    if (database === undefined) return (known = await askForRecord(transport, space, found));
    await takeNotes(database);
    await reportDamage(database, found);
    return (known = await readDamage(database));
  }

  const withPending = () => addUnrecorded(known, reporter.pending(), clock);
  const read = () => exchange(reporter.pending()).catch(withPending);

  if (database) {
    await takeNotes(database);
    const stop = await transport.respond(damageSubject(space), 'record', async ({ body }) => toMessage(await exchange(parseDamage(body))));
    stack.push('record of damage', stop);
    metrics.beforeScrape(async () => void (await settlesWithin(scrapeTimeoutMs, sampleBackups(database, ports), clock)));
  } else stack.push('reports of damage', reporter.deliverTo(exchange));

  metrics.beforeScrape(async () => {
    const reading = read();
    const damage = (await settlesWithin(scrapeTimeoutMs, reading, clock)) ? await reading : withPending();
    for (const part of damageParts) metrics.damage.set({ part }, damage.filter((each) => each.part === part).length);
  });
  return { observe: reporter.observe, read };
}

/** Has a node with a database add `found` to the record, and returns all of it. */
export async function askForRecord(transport: Transport, space: string, found: readonly Damage[]): Promise<KnownDamage[]> {
  const { body } = await transport.request(damageSubject(space), toMessage(found), { timeoutMs: requestTimeoutMs });
  return parseDamage(body) as KnownDamage[];
}

export function addUnrecorded(known: readonly KnownDamage[], found: readonly Damage[], clock: Clock): KnownDamage[] {
  const foundAt = new Date(clock.now()).toISOString();
  const unrecorded = found.filter(({ reason }) => !known.some((each) => each.reason.endsWith(reason)));
  return [...known, ...unrecorded.map((damage) => ({ ...damage, foundAt, remedy: remedies[damage.part] }))];
}

async function sampleBackups(database: Database, { log, clock, metrics }: Ports): Promise<void> {
  const { soundAt, continuous } = await readBackupStatus(database, log, clock);
  metrics.soundBackupTime.set(soundAt === null ? 0 : Date.parse(soundAt) / 1000);
  metrics.backupLag.set(continuous?.lagSeconds ?? 0);
  metrics.backupFailing.set(continuous?.failure ? 1 : 0);
}
