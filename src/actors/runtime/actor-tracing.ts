import type { EventLog, NewCommit, NonEmpty, StreamHead } from '../../events/event-log.ts';
import { userStreamOf, type StreamName } from '../../events/ids.ts';
import { inSpan } from '../../platform/tracing/active-span.ts';
import { combineSpans } from '../../platform/tracing/shared-work.ts';
import type { Span, Tracer } from '../../platform/tracing/tracer.ts';
import type { TracedCommit } from '../../transport/traced-commits.ts';
import type { CommandEnvelope, CommandReply } from '../messages.ts';
import { recordReplies } from '../traced-commands.ts';
import type { ActorStreamPorts } from './actor-stream.ts';

// An actor works for many requests in one loop, and can put their commands in one append. The active span therefore does not identify the
// request. Instead, a commit is matched with its request by stream and command id.

type Replies = readonly CommandReply[];

interface TracedMessage {
  readonly span: Span;
  readonly envelopes: NonEmpty<CommandEnvelope>;
}

export class ActorTracing {
  readonly #tracer: Tracer;
  readonly #onAppended: (traced: TracedCommit) => void;
  /** The traced messages that are waiting for a reply, oldest first. */
  readonly #waiting = new Map<StreamName, TracedMessage[]>();

  constructor(tracer: Tracer, onAppended: (traced: TracedCommit) => void) {
    this.#tracer = tracer;
    this.#onAppended = onAppended;
  }

  /** Records a span from the arrival of a message to its reply, which includes the time in the mailbox. */
  traceMessage(traceparent: unknown, envelopes: NonEmpty<CommandEnvelope>, execute: () => Promise<Replies>): Promise<Replies> {
    const { userId, command } = envelopes[0];
    const attributes = { 'starling.command.type': command.type };
    const span = this.#tracer.continueTrace(`actor ${command.type}`, traceparent, { kind: 'server', attributes });
    if (span === undefined) return execute();
    const [stream, message] = [userStreamOf(userId), { span, envelopes }];
    const messages = this.#waiting.get(stream) ?? [];
    messages.push(message);
    this.#waiting.set(stream, messages);
    return inSpan(span, execute, recordReplies).finally(() => {
      messages.splice(messages.indexOf(message), 1);
      if (messages.length === 0) this.#waiting.delete(stream);
    });
  }

  /** Wraps the ports through which actors load their state and append. */
  tracePorts({ log, recover }: Pick<ActorStreamPorts, 'log' | 'recover'>): Pick<ActorStreamPorts, 'log' | 'recover'> {
    return {
      log: this.#traceLog(log),
      recover: (userId, known) => {
        const spans = this.#waiting.get(userStreamOf(userId))?.map(({ span }) => span.startChild('load state'));
        return inSpan(spans && combineSpans(spans), () => recover(userId, known));
      },
    };
  }

  #traceLog(log: EventLog): EventLog {
    return {
      id: log.id,
      namespace: log.namespace,
      dense: log.dense,
      read: log.read.bind(log),
      commitAt: log.commitAt.bind(log),
      head: log.head.bind(log),
      tail: log.tail.bind(log),
      subscribe: log.subscribe.bind(log),
      close: log.close.bind(log),
      append: async (stream, expected, commit) =>
        (await this.#traceAppend(stream, [commit], async () => [await log.append(stream, expected, commit)]))[0],
      ...(log.appendAll && {
        appendAll: (stream, expected, commits) => this.#traceAppend(stream, commits, () => log.appendAll!(stream, expected, commits)),
      }),
    };
  }

  #traceAppend(
    stream: StreamName,
    commits: NonEmpty<NewCommit>,
    append: () => Promise<NonEmpty<StreamHead>>,
  ): Promise<NonEmpty<StreamHead>> {
    const messages = this.#waiting.get(stream);
    if (messages === undefined) return append();
    const spans = commits.map(({ metadata, events }) => {
      const message = messages.find(({ envelopes }) => envelopes.some(({ commandId }) => commandId === metadata?.commandId));
      const attributes = { 'starling.event.types': [...new Set(events.map(({ type }) => type))], 'starling.batch.commits': commits.length };
      return message?.span.startChild('append', { attributes });
    });
    return inSpan(combineSpans(spans), append, (_, heads) => {
      for (const [index, span] of spans.entries()) {
        if (span === undefined) continue;
        const { commit } = heads[index]!.position;
        span.set({ 'starling.commit': commit });
        this.#onAppended({ commit, traceparent: span.traceparent });
      }
    });
  }
}
