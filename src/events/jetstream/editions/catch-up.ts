import { LogUnavailable } from '../../event-log.ts';
import { deliver } from '../delivery/deliver.ts';
import type { LogPorts } from '../edition-log.ts';
import { commitOf, natsStreamOf } from '../message.ts';
import { withRetries } from '../retry.ts';
import { windowMessagesMax } from '../write-messages.ts';
import { copyMessages, copyRange, lastSequenceOf, type CopyRoute } from './switch.ts';

/** The commits that arrive during a round this short can be copied while writers wait. */
const lastRoundMs = 250;
const roundsMax = 100;

/** A consumer is worth creating for this many messages. */
const consumerBacklogMin = 4 * windowMessagesMax;
const deliveryTimeoutMs = 30_000;

/** Copies new commits to the draft until it is only a moment behind the log. `appended` is the last redacted commit. */
export async function catchUp(ports: LogPorts, route: CopyRoute, appended: number, signal: AbortSignal): Promise<void> {
  const { clock } = ports;
  for (let round = 0; round < roundsMax; round++) {
    const startedAt = clock.monotonicMs();
    const copied = await withRetries(ports, () => copyBacklog(ports, route, appended, signal));
    signal.throwIfAborted();
    if (copied === 0 || clock.monotonicMs() - startedAt < lastRoundMs) return;
    // On slow servers, no round is that short.
    if (round > 0 && copied <= windowMessagesMax) return;
  }
  throw new LogUnavailable('the event log grows faster than it can be copied: try again when the site is less busy');
}

async function copyBacklog(ports: LogPorts, route: CopyRoute, appended: number, signal: AbortSignal): Promise<number> {
  const [after, last] = await Promise.all([lastSequenceOf(ports, route.to), lastSequenceOf(ports, route.from)]);
  // Filling this gap would bring erased content back.
  if (commitOf(after) < appended) throw new LogUnavailable('the copy of the event log has lost commits: try again');
  if (last - after < consumerBacklogMin) await copyRange(ports, route, after, last);
  else {
    const source = { ...ports, stream: natsStreamOf(ports.space, route.from) };
    for await (const messages of deliver(source, { from: after + 1, signal, timeoutMs: deliveryTimeoutMs })) {
      await copyMessages(ports, route, messages);
      if (messages.at(-1)!.sequence >= last) break;
    }
  }
  return last - after;
}
