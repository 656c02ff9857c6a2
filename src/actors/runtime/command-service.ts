import type { Clock } from '../../platform/clock.ts';
import type { NonEmpty } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Meters } from '../../meters/meter-reports.ts';
import type { Message } from '../../transport/transport.ts';
import type { Membership } from '../cluster/members.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import type { Answer, CommandEnvelope, Refusal } from '../messages.ts';
import { answerMessage, readCommandMessage, refusalMessage } from '../messages.ts';
import type { Decider } from '../decider.ts';
import { entryOf } from '../decider.ts';
import type { ActorTable } from './actor-table.ts';

export interface CommandServicePorts {
  readonly actors: ActorTable;
  readonly namespace: string;
  readonly membership: Pick<Membership, 'owns' | 'isCutOff'>;
  readonly decider: Decider;
  readonly commandsPerNodeMax: number;
  readonly retryAfterMs: () => number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly meters?: Pick<Meters, 'count'> | undefined;
}

export interface CommandService {
  /** Commands that wait or run. */
  readonly waiting: number;
  /** Commands answered since the start. */
  readonly answered: number;
  /** Answers a message with commands, or refuses it. */
  handle(message: Message, subject: string): Promise<Message>;
}

/** Takes messages with commands to the actors, and the answers back. */
export function createCommandService(ports: CommandServicePorts): CommandService {
  const { actors, membership, metrics, logger } = ports;
  const refusals = createLogLimiter(ports.clock);
  let waiting = 0;
  let answered = 0;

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
      refusals((skipped) => logger.warn({ ...fields, skipped }, 'refused a command'));
      return refusalMessage(envelopes);
    }
    const answers = await carryOut(envelopes, shard);
    count(envelopes, answers);
    return answerMessage(answers, message.format);
  }

  function read(message: Message): NonEmpty<CommandEnvelope> | Refusal {
    const envelopes = readCommandMessage(message, ports.decider);
    if (typeof envelopes === 'string') return envelopes;
    const isForeign = envelopes.some(
      ({ command, userId }) => (entryOf(command, ports.decider).ownerOf?.(command, ports.namespace) ?? userId) !== userId,
    );
    return isForeign ? 'malformed' : envelopes;
  }

  async function carryOut(envelopes: NonEmpty<CommandEnvelope>, shard: number): Promise<readonly Answer[]> {
    const hasRoom = waiting + envelopes.length <= ports.commandsPerNodeMax;
    const actor = hasRoom ? actors.activate(envelopes[0].userId) : undefined;
    if (actor === undefined) return envelopes.map(() => ({ outcome: 'overloaded', retryAfterMs: ports.retryAfterMs() }));
    metrics.mailboxDepth.set((waiting += envelopes.length));
    const answers = await actor.tell(envelopes);
    metrics.mailboxDepth.set((waiting -= envelopes.length));
    // The shard has moved while the actor worked.
    if (!membership.owns(shard) && !membership.isCutOff()) actors.putAway(actor);
    return answers;
  }

  function count(envelopes: NonEmpty<CommandEnvelope>, answers: readonly Answer[]): void {
    answered += answers.length;
    ports.meters?.count('commandsAnswered', answers.length);
    // Neighbours are alike, and counting is not free.
    for (let from = 0, to = 0; from < answers.length; from = to) {
      const { type } = envelopes[from]!.command;
      const { outcome } = answers[from]!;
      while (to < answers.length && answers[to]!.outcome === outcome && envelopes[to]!.command.type === type) to++;
      metrics.commands.inc({ command: type, outcome }, to - from);
    }
  }

  return {
    get waiting() {
      return waiting;
    },
    get answered() {
      return answered;
    },
    handle,
  };
}
