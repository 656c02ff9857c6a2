import type { EventLog } from '../../events/event-log.ts';
import type { UserId } from '../../events/ids.ts';
import { positionOf } from '../../events/position.ts';
import type { GatewayServices } from '../../gateway/context.ts';
import { createRarely } from '../../rarely.ts';
import type { Translate } from '../../texts/catalogue.ts';
import { languageNames } from '../../texts/text.ts';
import type { Language } from '../../texts/text.ts';
import type { AboutSite } from '../about/about.ts';
import { payloadForApp } from '../mastodon/push/payload.ts';
import { pushOfMessage } from '../messages/push.ts';
import { collect } from './collect.ts';
import { messageAbout, payloadOf } from './message.ts';
import type { PushMessage, Reads } from './message.ts';
import { cleanUp, endSubscriptionOf, enqueue, finish, leaseNext, postpone } from './queue.ts';
import type { QueuedPush } from './queue.ts';
import { readKeys } from './tables.ts';

// Each gateway turns new posts into rows of one queue (collect.ts), and sends the rows that it leases. What a row says is read only when it is
// sent (message.ts), so a block or a deletion holds for pushes that wait. One that a crash repeats replaces itself on the device, by its tag.

export interface WebPush {
  /** Queues a message for each device on which these users have turned push on, in its language. */
  push(users: readonly UserId[], messageOf: (t: Translate) => PushMessage): Promise<void>;
  publicKey(): Promise<string>;
  /** Origins that need be neither https nor public. */
  readonly ownServices: readonly string[];
  wake(): void;
  close(): Promise<void>;
}

interface Ports extends Reads, Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'caughtUp'> {
  readonly log: EventLog;
  readonly about: AboutSite;
}

/** Between two looks at the log: while anybody has subscribed, and while nobody has. */
const [pauseMs, idleMs] = [1_000, 15_000];
const cleanUpEveryMs = 60_000;
const timeoutMs = 10_000;
/** Each user has one push on its way at most, so somebody's silent service holds up nobody else. */
const usersAtOnceMax = 32;

export function startWebPush(ports: Ports, ownServices: readonly string[]): WebPush {
  const { database, clock, logger, log, caughtUp, about } = ports;
  const stopping = new AbortController();
  const sending = new Map<UserId, { readonly done: Promise<void>; readonly giveUp: AbortController }>();
  let woken = new AbortController();
  const wake = () => woken.abort();
  const rarely = createRarely(clock);
  const complain = (error: unknown) => rarely(() => logger.warn({ error: String(error) }, 'Web Push has failed'));
  const keys = () => readKeys(database, async () => (await import('./send.ts')).makeKeys());

  async function run(): Promise<void> {
    let [isUsed, cleanedAt] = [false, -Infinity];
    while (!stopping.signal.aborted) {
      woken = new AbortController();
      try {
        isUsed = await collect(ports, stopping.signal);
        if (isUsed && clock.monotonicMs() - cleanedAt > cleanUpEveryMs) {
          cleanedAt = clock.monotonicMs();
          await cleanUp(database);
        }
        if (isUsed) await sendDue();
      } catch (error) {
        if (isUsed) complain(error);
      }
      await clock.sleep(isUsed ? pauseMs : idleMs, woken.signal);
    }
  }

  async function sendDue(): Promise<void> {
    while (sending.size < usersAtOnceMax && !stopping.signal.aborted) {
      const push = await leaseNext(database, [...sending.keys()]);
      if (push === undefined) return;
      const giveUp = new AbortController();
      const cancel = clock.after(timeoutMs, () => giveUp.abort());
      const done = deliver(push, giveUp.signal)
        .catch(complain)
        .finally(() => {
          cancel();
          sending.delete(push.userId);
          wake();
        });
      sending.set(push.userId, { done, giveUp });
    }
  }

  async function deliver(push: QueuedPush, signal: AbortSignal): Promise<void> {
    const { subscription, userId: recipient } = push;
    const { language } = subscription;
    const [{ send }, { translatorOf }] = await Promise.all([import('./send.ts'), import('../../texts/catalogue.ts')]);
    let message = push.messages?.[language];
    let payload: string | undefined;
    if (push.place !== null) {
      const position = positionOf(log.id, push.place);
      if (!(await caughtUp.waitFor(['network'], position, pauseMs, true))) return postpone(database, push);
      if (subscription.app) payload = await payloadForApp(ports, { recipient, position }, subscription, translatorOf(language));
      else message = await messageAbout(ports, { recipient, position }, subscription, translatorOf(language));
      if (subscription.messages) message ??= await pushOfMessage(database, recipient, position, translatorOf(language));
    }
    payload ??= message && payloadOf(message, language);
    if (payload === undefined) return finish(database, push);
    const { contact } = await about.read();
    const delivery = await send(subscription, payload, { keys: await keys(), contact, ownServices, signal });
    if (delivery.outcome === 'gone') return endSubscriptionOf(database, push);
    if (delivery.outcome !== 'sent') complain(`${new URL(subscription.endpoint).host} ${delivery.outcome} a push: ${delivery.why}`);
    return delivery.outcome === 'deferred' ? postpone(database, push, delivery.retryAfterSeconds) : finish(database, push);
  }

  const running = run();
  return {
    async push(users, messageOf) {
      const { translatorOf } = await import('../../texts/catalogue.ts');
      const languages = Object.keys(languageNames) as Language[];
      await enqueue(database, users, Object.fromEntries(languages.map((language) => [language, messageOf(translatorOf(language))])));
      wake();
    },
    publicKey: async () => (await keys()).publicKey,
    ownServices,
    wake,
    async close() {
      stopping.abort();
      wake();
      await running;
      for (const { giveUp } of sending.values()) giveUp.abort();
      await Promise.all([...sending.values()].map(({ done }) => done));
    },
  };
}
