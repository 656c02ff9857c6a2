import type { GatewayServices } from '../../gateway/context.ts';
import { createRarely } from '../../rarely.ts';
import { finish, leaseNext, postpone, readBacklog } from './queue.ts';
import type { QueuedMail } from './queue.ts';
import type { MailServer } from '../../outside/mail-server.ts';
import { deliver } from './smtp.ts';

/** Pauses before a mail is tried again, doubled each time. */
const [retryMs, retryMsMax] = [1_000, 5 * 60_000];
/** Between two looks at the queue. Unless woken, a sender only looks for what other gateways have left. */
const [pauseMsMin, pauseMsMax] = [50, 15_000];
/** What a lease lasts longer than an attempt. */
const leaseMarginMs = 30_000;

export type SenderPorts = Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>;

/** Sends the queue, one mail at a time. Each gateway has a sender, and a mail belongs to one of them by lease. */
export function startSender({ database, clock, logger, metrics }: SenderPorts, server: MailServer) {
  const stopping = new AbortController();
  let woken = new AbortController();
  const rarely = createRarely(clock);
  for (const outcome of ['sent', 'deferred', 'refused', 'rejected', 'expired']) metrics.mails.inc({ outcome }, 0);

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      woken = new AbortController();
      try {
        const { waiting, nextInMs } = await readBacklog(database);
        metrics.mailsWaiting.set(waiting);
        const mail = waiting > 0 && (await leaseNext(database, server.timeoutMs + leaseMarginMs));
        if (mail) await send(mail);
        else await clock.sleep(Math.min(Math.max(nextInMs ?? Infinity, pauseMsMin), pauseMsMax), woken.signal);
      } catch (error) {
        rarely(() => logger.warn({ error: String(error) }, 'the queue of mails cannot be worked on'));
        await clock.sleep(pauseMsMax, woken.signal);
      }
    }
  }

  async function send(mail: QueuedMail): Promise<void> {
    const delivery = await deliver(server, mail, clock, stopping.signal);
    const { outcome } = delivery;
    metrics.mails.inc({ outcome });
    if (outcome !== 'sent') rarely((skipped) => logger.warn({ ...delivery, skipped }, 'the server of STARLING_MAIL did not take a mail'));
    if (outcome === 'deferred') await postpone(database, mail, Math.min(retryMs * 2 ** (mail.attempts - 1), retryMsMax));
    else await finish(database, mail, outcome === 'refused');
  }

  const running = run();
  return {
    wake: () => woken.abort(),
    async stop(): Promise<void> {
      stopping.abort();
      woken.abort();
      await running;
    },
  };
}
