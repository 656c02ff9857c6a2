import { LogUnavailable, type EventLog, type ExpectedVersion } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import { appendSystemEvent, lengthOf, type SystemCommit, type SystemStreamPorts } from './system-stream.ts';

// A site setting is a value with a stream of its own. It needs no actor or read model, so it is also correct during a rebuild.

type EventNamed<Type extends EventType> = Extract<DomainEvent, { type: Type }>;

type Definition<Value, Type extends EventType> = {
  /** Stored permanently. No other setting may use it. */
  readonly stream: string;
  readonly events: readonly Type[];
  /** The value while the stream is empty. */
  readonly initial: Value;
} & (
  | {
      /** For a stream whose last event holds the whole value. A read then costs the same however long the stream is. */
      fromLast(event: EventNamed<Type>, commit: Pick<SystemCommit, 'commit' | 'time'>): NoInfer<Value>;
    }
  | {
      /** For a stream of changes. It must not modify `value`. */
      evolve(value: NoInfer<Value>, events: readonly EventNamed<Type>[], commit: Pick<SystemCommit, 'commit' | 'time'>): NoInfer<Value>;
    }
);

export type ReadableLog = Pick<EventLog, 'id' | 'head' | 'read' | 'commitAt'>;

export interface Stored<Value> {
  readonly value: Value;
  /** The number of the last commit, or 0 while the stream is empty. */
  readonly commit: number;
  /** The number of events in the stream. */
  readonly revision: number;
}

/** List it under `settings` in its feature's declaration. */
export class SiteSetting<Value, Type extends EventType = EventType> {
  readonly stream: StreamName;
  readonly events: readonly Type[];
  readonly empty: Stored<Value>;
  readonly #definition: Definition<Value, Type>;

  constructor(definition: Definition<Value, Type>) {
    this.#definition = definition;
    this.stream = definition.stream as StreamName;
    this.events = definition.events;
    this.empty = { value: definition.initial, commit: 0, revision: 0 };
  }

  /**
   * Reads the log. Pass an earlier result as `known` to read only what has changed since.
   * @throws {LogUnavailable}
   */
  async read(log: ReadableLog, known?: Stored<Value>): Promise<Stored<Value>> {
    return this.#readAt(log, await log.head(this.stream), known);
  }

  /**
   * Appends the events that `decide` returns, if any, as one commit. If another writer was faster, it decides again on the new value.
   * @throws the errors of `appendSystemEvent`.
   */
  async change(
    ports: SystemStreamPorts,
    decide: (value: Value, stored: Stored<Value>) => MaybePromise<readonly EventNamed<Type>[]>,
    known?: Stored<Value>,
  ): Promise<Stored<Value> & { readonly previous: Stored<Value> }> {
    const { stream } = this;
    for (let previous = known; ;) {
      const head = await ports.log.head(stream);
      previous = await this.#readAt(ports.log, head, previous);
      const [first, ...rest] = await decide(previous.value, previous);
      if (first === undefined) return { ...previous, previous };
      const time = ports.clock.now();
      // The value may depend on the commit's time.
      const position = await appendSystemEvent({ ...ports, clock: { now: () => time } }, stream, head, first, ...rest);
      if (position === undefined) continue;
      const commit = { stream, commit: position.commit, firstVersion: lengthOf(head), time };
      return { ...this.apply(previous, { ...commit, events: [first, ...rest] }), previous };
    }
  }

  /**
   * Returns `stored` itself if it already includes the commit, or if an earlier change is missing.
   * @throws {LogUnavailable} for an event of another setting or a later version.
   */
  apply(stored: Stored<Value>, { commit, time, firstVersion, events: all }: SystemCommit): Stored<Value> {
    const definition = this.#definition;
    if (commit <= stored.commit || ('evolve' in definition && firstVersion !== stored.revision)) return stored;
    const events = all.filter((event): event is EventNamed<Type> => definition.events.includes(event.type as Type));
    const revision = firstVersion + all.length;
    // A repair of the log leaves placeholders for a change that it had to give up.
    if (all.some(({ type }) => type !== 'EventErased' && !definition.events.includes(type as Type))) throw this.#unreadable();
    if (events.length === 0) return { value: stored.value, commit, revision };
    const value =
      'evolve' in definition
        ? definition.evolve(stored.value, events, { commit, time })
        : definition.fromLast(events.at(-1)!, { commit, time });
    return { value, commit, revision };
  }

  async #readAt(log: ReadableLog, head: ExpectedVersion, known = this.empty): Promise<Stored<Value>> {
    if (head === 'no-stream') return this.empty;
    if (head.position.commit === known.commit) return known;
    let stored = head.position.commit > known.commit ? known : this.empty;
    if ('evolve' in this.#definition) {
      for await (const commits of log.read(this.stream, Math.max(0, stored.revision - 1)))
        for (const commit of commits) if (commit.commit <= head.position.commit) stored = this.apply(stored, commit);
    } else {
      const last = await log.commitAt(head.position);
      if (last) stored = this.apply(stored, last);
    }
    if (stored.commit !== head.position.commit) throw this.#unreadable();
    return stored;
  }

  #unreadable(): Error {
    return new LogUnavailable(`the last event of the "${this.stream}" stream cannot be read from the event log`);
  }
}

/** A setting that every gateway keeps in memory. Read it with `services.settings.current`. */
export class FollowedSetting<Value, Type extends EventType = EventType> extends SiteSetting<Value, Type> {
  readonly untilLoaded: Value;

  /** A gateway can start while the log is unavailable. If the setting guards access, `untilLoaded` must be the value that denies it. */
  constructor(definition: Definition<Value, Type> & { readonly untilLoaded: NoInfer<Value> }) {
    super(definition);
    this.untilLoaded = definition.untilLoaded;
  }
}

/** What a gateway needs to follow a setting of any type. */
export type AnyFollowedSetting<Value = unknown> = Pick<FollowedSetting<Value>, 'stream' | 'empty' | 'untilLoaded' | 'read' | 'apply'>;

export type AnySiteSetting = Pick<SiteSetting<unknown>, 'stream' | 'events'>;
