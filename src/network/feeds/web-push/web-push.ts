import type { EventLog } from '../../../events/event-log.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { noInternet } from '../../../platform/http/internet.ts';
import type { SiteKey } from '../../../platform/site-key.ts';
import { languageNames, type Language } from '../../../i18n/text.ts';
import type { AboutSite } from '../../instance/about/about.ts';
import { createDeliveryQueue, type AttemptResult, type Lease } from '../../instance/delivery/queue.ts';
import { startDeliveryWorker, WorkerStopping } from '../../instance/delivery/worker.ts';
import { openAccessToken } from './apps/access-token.ts';
import { buildAppPayload } from './apps/payload.ts';
import type { Destinations } from '../../../platform/http/guarded-client.ts';
import { buildDirectMessagePush } from '../../messaging/direct-messages/push.ts';
import { buildPushMessage, buildBrowserPayload, type Reads } from './message.ts';
import { createOutcomeHandler, type OutcomePorts } from './outcomes.ts';
import { cleanUp, enqueue, pushQueue, pushTimeoutMs, hasSubscriptions, type QueuedPush } from './queue.ts';
import { deferToReminder } from './reminders/collect.ts';
import { buildReminder } from './reminders/message.ts';
import type { HighlightPorts } from '../channel-activity/highlights.ts';
import type { Payload, PushSender } from './send.ts';
import { readKeys } from './keys.ts';
import type { PushNotifier } from '../../model/ports/push-notifier.ts';
import type { OutboundGate } from '../../instance/outbound/gate.ts';

// Every gateway turns new events into rows of a shared queue (collect.ts), and sends the rows that it leases. The content is read at send
// time (message.ts), so blocks and deletions also apply to queued notifications. If a crash causes a duplicate, it has the same tag and
// replaces the original on the device.

export interface WebPush extends PushNotifier {
  publicKey(): Promise<string>;
  /** Origins that are exempt from the HTTPS and public address checks. */
  readonly ownServices: readonly string[];
  /** False if the settings allow no push service at all. */
  readonly canSend: boolean;
  wake(): void;
  close(): Promise<void>;
}

interface Ports
  extends Pick<Reads, 'readMarkers' | 'numericIds'>, Pick<HighlightPorts, 'mutedWords'>, OutcomePorts, Pick<GatewayServices, 'caughtUp'> {
  readonly siteKey: SiteKey | undefined;
  readonly log: EventLog;
  readonly about: AboutSite;
  readonly outbound: OutboundGate;
}

const readModelWaitMs = 1_000;
const cleanUpIntervalMs = 60_000;
/** Each user has at most one notification in flight, so one user's unresponsive push service cannot delay the others. */
const concurrentUsersMax = 32;

export function startWebPush(ports: Ports, destinations: Destinations): WebPush {
  const { database, clock, metrics, log, caughtUp, about } = ports;
  const keys = () => readKeys(database, async () => (await import('./send.ts')).generateKeys());
  const handleOutcome = createOutcomeHandler(ports);
  let sender: PushSender | undefined;
  let cleanedAt = -Infinity;

  async function prepare(): Promise<boolean> {
    const isUsed = await hasSubscriptions(database);
    if (isUsed && clock.monotonicMs() - cleanedAt > cleanUpIntervalMs) {
      cleanedAt = clock.monotonicMs();
      metrics.webPushes.inc({ outcome: 'expired' }, await cleanUp(database));
    }
    return isUsed;
  }

  async function attempt(push: QueuedPush & Lease, signal: AbortSignal): Promise<AttemptResult> {
    const position = push.place === null ? undefined : unpackPosition(log.id, push.place);
    if (position && !(await caughtUp.waitFor(['network'], position, readModelWaitMs, true))) return { type: 'retry' };
    const payload = await render(push, position);
    if (payload === undefined) return { type: 'discard' };
    const { createPushSender } = await import('./send.ts');
    sender ??= createPushSender(clock, destinations);
    const options = { keys: await keys(), contact: (await about.read()).contact, signal };
    // A slow database is not the push service's fault.
    if (signal.aborted) return { type: 'retry' };
    const delivery = await sender.send(push.subscription, payload, options);
    if (delivery.outcome === 'deferred' && signal.reason instanceof WorkerStopping) return { type: 'retry' };
    return handleOutcome(push, delivery);
  }

  /** Returns undefined if the recipient should no longer be notified. */
  async function render(push: QueuedPush, position: Position | undefined): Promise<Payload | undefined> {
    const { subscription, userId: recipient, tokenHash, series } = push;
    const { language } = subscription;
    if (position === undefined) return push.messages?.[language] && buildBrowserPayload(push.messages[language], language);
    const t = (await import('../../../i18n/catalogue.ts')).translatorOf(language);
    if (subscription.app) {
      const accessToken = openAccessToken(ports.siteKey, tokenHash.toString('base64url'), subscription.app.sealedToken);
      return buildAppPayload(ports, { recipient, position }, subscription, t, accessToken);
    }
    if (series !== null) {
      const reminder = await buildReminder({ ...ports, logId: log.id }, { recipient, series, first: position }, subscription, t);
      return reminder && buildBrowserPayload(reminder, language);
    }
    let message = await buildPushMessage(ports, { recipient, position }, subscription, t);
    if (subscription.messages) message ??= await buildDirectMessagePush(database, recipient, position, t);
    if (message === undefined && subscription.threads) await deferToReminder(database, recipient, position);
    return message && buildBrowserPayload(message, language);
  }

  const queue = createDeliveryQueue<QueuedPush>(database, pushQueue);
  const worker = startDeliveryWorker(ports, { queue, concurrency: concurrentUsersMax, timeoutMs: pushTimeoutMs, prepare, attempt });
  const { wake } = worker;
  return {
    async push(users, buildMessage) {
      const { translatorOf } = await import('../../../i18n/catalogue.ts');
      const languages = Object.keys(languageNames) as Language[];
      await enqueue(database, users, Object.fromEntries(languages.map((language) => [language, buildMessage(translatorOf(language))])));
      wake();
    },
    publicKey: async () => (await keys()).publicKey,
    canSend: destinations.internet !== noInternet || destinations.privateOrigins.length > 0,
    ownServices: destinations.privateOrigins,
    wake,
    async close() {
      await worker.stop();
      sender?.close();
    },
  };
}
