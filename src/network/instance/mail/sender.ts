import type { GatewayServices } from '../../../gateway/context.ts';
import type { MailServer } from '../../../config/addresses/mail-server.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import { createDeliveryQueue, type AttemptResult, type Lease } from '../delivery/queue.ts';
import { startDeliveryWorker, WorkerStopping, type Sender, type DeliveryWorker } from '../delivery/worker.ts';
import type { DependencyHealth } from '../health/health.ts';
import { countWaiting, defineMailQueue, markAddress, type QueuedMail } from './queue.ts';
import type { AddressBook } from './recipient.ts';
import type { SmtpFailure } from './smtp-failure.ts';
import { deliver } from './smtp.ts';
import type { OutboundGate } from '../outbound/gate.ts';

export interface SenderPorts extends Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'> {
  readonly health: DependencyHealth;
  readonly outbound: OutboundGate;
  readonly addressBook: AddressBook;
}

/** Sends queued emails, one at a time on each gateway. */
export function startSender(ports: SenderPorts, server: MailServer, publicUrl: string): DeliveryWorker {
  const { database, metrics } = ports;
  const queue = createDeliveryQueue<QueuedMail>(database, defineMailQueue(server));
  let hasStarted = false;
  for (const outcome of ['sent', 'deferred', 'refused', 'rejected', 'expired']) metrics.mails.inc({ outcome }, 0);

  async function prepare(): Promise<boolean> {
    // Operators restart after correcting the password, and expect the next email to be sent immediately.
    if (!hasStarted) await queue.endPauses();
    hasStarted = true;
    const waiting = await countWaiting(database);
    metrics.mailsWaiting.set(waiting);
    return waiting > 0;
  }

  const attempt = createMailAttempt(ports, server, publicUrl);
  return startDeliveryWorker(ports, { queue, concurrency: 1, timeoutMs: server.timeoutMs, prepare, attempt });
}

/** Returns a function that submits one email, and records the outcome for metrics, `starling status` and the recipient's settings. */
export function createMailAttempt(ports: SenderPorts, server: MailServer, publicUrl: string): Sender<QueuedMail>['attempt'] {
  const { database, clock, logger, metrics } = ports;
  const health = ports.health.of('mail');
  const logRateLimited = createLogLimiter(clock);

  async function attempt(mail: QueuedMail & Lease, signal: AbortSignal): Promise<AttemptResult> {
    const failure = await deliver(server, publicUrl, mail, signal);
    if (failure && signal.reason instanceof WorkerStopping) return { type: 'retry' };
    metrics.mails.inc({ outcome: outcomeOf(failure) });
    if (failure === undefined) return complete(mail, false);

    const { cause, reason } = failure;
    logRateLimited((skipped) =>
      logger.warn({ outcome: outcomeOf(failure), reason, skipped }, 'could not deliver an email to the mail server (STARLING_MAIL)'),
    );
    if (cause === 'recipient') return complete(mail, true);
    // Once another email has been accepted, retries of an unclear rejection must not raise the alert again.
    health.failed(reason, cause === 'server' || (cause === 'unclear' && mail.attempts === 1) ? 'problem' : 'warning');
    if (cause === 'server') return { type: 'unavailable', reason };
    return { type: cause === 'content' ? 'discard' : 'retry' };
  }

  async function complete(mail: QueuedMail, refused: boolean): Promise<AttemptResult> {
    health.succeeded();
    // Throwing here would send the email a second time.
    await markAddress(database, ports.addressBook, mail, refused).catch((error: unknown) =>
      logger.warn({ error: String(error) }, 'could not record whether an email address accepts mail'),
    );
    return { type: 'done' };
  }

  return attempt;
}

/** The label of `starling_mails_total`. */
function outcomeOf(failure: SmtpFailure | undefined): 'sent' | 'refused' | 'rejected' | 'deferred' {
  if (failure === undefined) return 'sent';
  if (failure.cause === 'recipient') return 'refused';
  return failure.cause === 'content' ? 'rejected' : 'deferred';
}
