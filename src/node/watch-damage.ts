import { readBackupStatus } from '../network/instance/damage/backups.ts';
import { damageParts, parseDamage, type Damage, type KnownDamage } from '../platform/damage.ts';
import { remedies } from '../network/instance/damage/describe.ts';
import { applyNotes } from '../network/instance/damage/notes.ts';
import { readDamage, reportDamage } from '../network/instance/damage/record.ts';
import { createDamageReporter, type DamageReporter } from '../network/instance/damage/reporter.ts';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { Database } from '../projections/postgres/database.ts';
import { damageSubject } from '../transport/subjects.ts';
import type { Transport } from '../transport/transport.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { DamagePorts, DamageWatch, NodeDamage } from './application.ts';

const requestTimeoutMs = 1_000;
/** The metrics are needed most while PostgreSQL hangs. */
const scrapeTimeoutMs = 500;

const toMessage = (body: readonly Damage[]) => ({ type: 'Damage', format: 1, body });

export function watchDamage(base: Pick<DamagePorts, 'clock' | 'logger'>): DamageWatch {
  const reporter = createDamageReporter(base);
  return {
    observe: reporter.observe,
    recordIn(database, stack) {
      const stop = reporter.deliverTo((found) => reportDamage(database, found));
      stack.push('reports of damage', stop);
    },
    start: (ports, stack) => connectNode(reporter, ports, stack),
  };
}

/** Connects a node to the record of known damage. A node without a database reaches it through any node that has one. */
async function connectNode(reporter: DamageReporter, ports: DamagePorts, stack: ShutdownStack): Promise<NodeDamage> {
  const { database, directory, bareTransport: transport, space, clock, logger, metrics } = ports;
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

async function sampleBackups(database: Database, { log, clock, metrics }: DamagePorts): Promise<void> {
  const { soundAt, continuous } = await readBackupStatus(database, log, clock);
  metrics.soundBackupTime.set(soundAt === null ? 0 : Date.parse(soundAt) / 1000);
  metrics.backupLag.set(continuous?.lagSeconds ?? 0);
  metrics.backupFailing.set(continuous?.failure ? 1 : 0);
}
