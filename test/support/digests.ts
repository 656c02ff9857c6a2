import { readConfig } from '../../src/config/config.ts';
import { steps } from '../../src/network/feeds/email-digests/collect.ts';
import { emailDigestsFeature } from '../../src/network/feeds/email-digests/feature.ts';
import { startDigestSender } from '../../src/network/feeds/email-digests/sender.ts';
import { createAddressBook } from '../../src/network/identity/email/address-book.ts';
import { startDependencyHealth } from '../../src/network/instance/health/health.ts';
import { consumerJob } from '../../src/network/model/jobs/consume.ts';
import { runOnce } from './run-job.ts';
import type { SmtpServer } from './smtp-server.ts';
import { eventually } from './wait-for.ts';
import type { WholeSystem } from './whole-system.ts';

/** Lets two jobs compete to collect the notifications so far. */
export async function queueDigests(system: WholeSystem): Promise<void> {
  await system.caughtUp();
  const job = consumerJob(emailDigestsFeature.consumers![0]!, await steps(system.services), system.services);
  await Promise.all([runOnce(job), runOnce(job)]);
}

/** Skips the hour, and lets two senders compete. Those of the gateways would take until their next poll. */
export async function sendDigests(system: WholeSystem, smtp: SmtpServer): Promise<void> {
  const sql = (text: string) => system.services.database.query({ text });
  await queueDigests(system);
  await sql('update starling.digests set due_at = now()');
  const health = startDependencyHealth(system.services);
  const ports = { ...system.services, health, addressBook: createAddressBook(system.services) };
  const senders = [1, 2].map(() => startDigestSender(ports, readConfig(smtp.settings, {}, false).mail!, smtp.settings.publicUrl));
  try {
    await eventually(async () => {
      for (const sender of senders) sender.wake();
      return (await sql('select from starling.digests')).length === 0;
    }, 'the queue is empty');
  } finally {
    await Promise.all(senders.map((sender) => sender.stop()));
    await health.close();
  }
}
