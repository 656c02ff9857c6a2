import { live } from '../live-schema.ts';
import type { SenderPorts } from './sender.ts';

const everyMs = 5_000;

const isOfDeleted = `user_id in (select user_id from ${live}.absences where state <> 'suspended')`;
const cleanUp = `with
  addresses as (delete from starling.addresses where ${isOfDeleted}),
  links as (delete from starling.links where expires_at <= now() or ${isOfDeleted}),
  counts as (delete from starling.mail_counts where expires_at <= now())
  delete from starling.mails where expires_at <= now() or ${isOfDeleted} returning expires_at <= now() as expired`;

/** Deletes what has expired, and all of deleted accounts. Also without a mail server: there may have been one. */
export function startMailCleanUp({ database, clock, logger, metrics }: SenderPorts): { stop(): Promise<void> } {
  const stopping = new AbortController();

  async function run(): Promise<void> {
    for (;;) {
      await clock.sleep(everyMs, stopping.signal);
      if (stopping.signal.aborted) return;
      try {
        const count = (await database.query<{ expired: boolean }>({ text: cleanUp })).filter(({ expired }) => expired).length;
        metrics.mails.inc({ outcome: 'expired' }, count);
        if (count > 0) logger.warn({ count }, 'mails were given up: the server of STARLING_MAIL did not take them in time');
      } catch (error) {
        logger.debug({ error: String(error) }, 'old mails and links wait for the database');
      }
    }
  }

  const running = run();
  return {
    async stop() {
      stopping.abort();
      await running;
    },
  };
}
