import type { Clock } from '../../platform/clock.ts';
import type { NonEmpty } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Meters } from '../../meters/meter-reports.ts';
import type { Message } from '../../transport/transport.ts';
import type { Membership } from '../cluster/members.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { replyMessage, readCommandMessage, refusalMessage, type CommandReply, type CommandEnvelope, type Refusal } from '../messages.ts';
import { definitionOf, type Decider } from '../decider.ts';
import type { ActorTable } from './actor-table.ts';
import type { ActorTracing } from './actor-tracing.ts';

export interface CommandServicePorts {
  readonly actors: ActorTable;
  readonly namespace: string;
  readonly membership: Pick<Membership, 'owns' | 'isPartitioned'>;
  readonly decider: Decider;
  readonly commandsPerNodeMax: number;
  readonly retryAfterMs: () => number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly tracing?: ActorTracing | undefined;
  readonly meters?: Pick<Meters, 'count'> | undefined;
}

export interface CommandService {
  /** The number of queued and running commands. */
  readonly waiting: number;
  /** The number of commands completed since startup. */
  readonly completed: number;
  /** Returns either the replies to a command message or a refusal. */
  handle(message: Message, subject: string): Promise<Message>;
}

/** Dispatches command messages to actors and collects their replies. */
export function createCommandService(ports: CommandServicePorts): CommandService {
  const { actors, membership, metrics, logger, tracing } = ports;
  const limitLog = createLogLimiter(ports.clock);
  let waiting = 0;
  let completed = 0;

  async function handle(message: Message, subject: string): Promise<Message> {
    const shard = Number(subject.slice(subject.lastIndexOf('.') + 1));
    if (!membership.owns(shard)) {
      metrics.commands.inc({ command: 'none', outcome: 'placed-elsewhere' });
      return refusalMessage('placed-elsewhere');
    }
    const envelopes = read(message);
    if (typeof envelopes === 'string') {
      metrics.commands.inc({ command: 'none', outcome: 'refused' });
      const fields = { refusal: envelopes, type: message.type, format: message.format };
      limitLog((skipped) => logger.warn({ ...fields, skipped }, 'refused a command'));
      return refusalMessage(envelopes);
    }
    const replies = await (tracing?.traceMessage(message.traceparent, envelopes, () => execute(envelopes, shard)) ??
      execute(envelopes, shard));
    recordMetrics(envelopes, replies);
    return replyMessage(replies, message.format);
  }

  function read(message: Message): NonEmpty<CommandEnvelope> | Refusal {
    const envelopes = readCommandMessage(message, ports.decider);
    if (typeof envelopes === 'string') return envelopes;
    const hasWrongOwner = envelopes.some(
      ({ command, userId }) => (definitionOf(command, ports.decider).ownerOf?.(command, ports.namespace) ?? userId) !== userId,
    );
    return hasWrongOwner ? 'malformed' : envelopes;
  }

  async function execute(envelopes: NonEmpty<CommandEnvelope>, shard: number): Promise<readonly CommandReply[]> {
    const hasCapacity = waiting + envelopes.length <= ports.commandsPerNodeMax;
    const actor = hasCapacity ? actors.activate(envelopes[0].userId) : undefined;
    if (actor === undefined) return envelopes.map(() => ({ outcome: 'overloaded', retryAfterMs: ports.retryAfterMs() }));
    metrics.mailboxDepth.set((waiting += envelopes.length));
    const replies = await actor.ask(envelopes);
    metrics.mailboxDepth.set((waiting -= envelopes.length));
    // The shard may have moved while the actor was busy.
    if (!membership.owns(shard) && !membership.isPartitioned()) actors.evict(actor);
    return replies;
  }

  function recordMetrics(envelopes: NonEmpty<CommandEnvelope>, replies: readonly CommandReply[]): void {
    completed += replies.length;
    ports.meters?.count('commandsAnswered', replies.length);
    // Consecutive commands usually have the same labels, so increment the counter once for each such sequence.
    for (let from = 0, to = 0; from < replies.length; from = to) {
      const { type } = envelopes[from]!.command;
      const { outcome } = replies[from]!;
      while (to < replies.length && replies[to]!.outcome === outcome && envelopes[to]!.command.type === type) to++;
      metrics.commands.inc({ command: type, outcome }, to - from);
    }
  }

  return {
    get waiting() {
      return waiting;
    },
    get completed() {
      return completed;
    },
    handle,
  };
}
