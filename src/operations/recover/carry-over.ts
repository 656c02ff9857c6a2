import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { streamOwner, userStreamOf, type StreamName } from '../../events/ids.ts';
import { undoRuleOf } from '../../network/events.ts';
import type { AnyEvent, CarryOver, OtherStreams, Restriction } from '../../network/model/declarations/undo-rule.ts';
import type { Repair } from './erased-content.ts';
import { GroupMembers } from './group-members.ts';

type Rule = CarryOver | Restriction;

interface Undone {
  readonly rule: Rule;
  readonly events: DomainEvent[];
}

/** Events that a recovery appends, because undoing later ones would publish or open something. */
export interface CarriedOver {
  readonly stream: StreamName;
  readonly rule: Rule;
  readonly events: readonly DomainEvent[];
}

/** The users and channels whose later restrictions the operator wants undone. */
export type Objection = 'all' | ReadonlySet<StreamName>;

/** Collects the omitted events whose rule can carry something over. */
export class CarryOvers {
  readonly #undone = new Map<StreamName, Map<Rule['carryOver'], Undone>>();
  readonly #groups = new GroupMembers();
  readonly #accounts: ReadonlyMap<StreamName, unknown>;

  /** `accounts` must have the users and channels of the point by the time that a commit is omitted. */
  constructor(accounts: ReadonlyMap<StreamName, unknown>) {
    this.#accounts = accounts;
  }

  keep({ stream, events }: RecordedCommit): void {
    for (const event of events) if (event.type === 'MessageSent') this.#groups.apply(event, streamOwner(stream)!, true);
  }

  omit({ stream, events }: RecordedCommit): void {
    const owner = streamOwner(stream);
    for (const event of events) {
      if (event.type === 'MessageSent') this.#groups.apply(event, owner!, false);
      const rule = undoRuleOf(event, stream);
      if (rule === 'harmless' || !('carryOver' in rule) || (owner !== undefined && !this.#accounts.has(stream))) continue;
      const byRule = this.#undone.get(stream) ?? new Map<Rule['carryOver'], Undone>();
      if (!byRule.get(rule.carryOver)?.events.push(event)) this.#undone.set(stream, byRule.set(rule.carryOver, { rule, events: [event] }));
    }
  }

  /** The events follow the `repairs` of their stream. */
  async decide(log: EventLog, lastKept: number, repairs: ReadonlyMap<StreamName, readonly Repair[]>, objection: Objection) {
    const [carriedOver, undoneRestrictions]: [CarriedOver[], CarriedOver[]] = [[], []];
    const departures = this.#groups.lastingDepartures();
    const others: OtherStreams = {
      hasAccount: (userId) => this.#accounts.has(userStreamOf(userId)),
      membersBefore: (messageId) => departures.get(messageId),
    };
    for (const [stream, byRule] of this.#undone) {
      const kept: DomainEvent[] = [];
      for await (const commits of log.read(stream)) for (const { commit, events } of commits) if (commit <= lastKept) kept.push(...events);
      for (const repair of repairs.get(stream) ?? []) if (repair !== 'password') kept.push(repair);
      if (endsStream(kept)) continue;
      const isObjectedTo = (rule: Rule, event: DomainEvent) =>
        'describe' in rule && (objection === 'all' || objection.has(stream) || objection.has(imposerOf(rule, event) ?? stream));
      const decide = (isObjected: boolean): CarriedOver[] =>
        [...byRule.values()].flatMap(({ rule, events: all }) => {
          const undone = all.filter((event) => isObjectedTo(rule, event) === isObjected);
          const events = undone.length > 0 ? (rule.carryOver(undone as never, kept as never, others) as DomainEvent[]) : [];
          return events.length > 0 ? { stream, rule, events } : [];
        });
      const decided = decide(false);
      const deletion = decided.find(({ events }) => endsStream(events));
      carriedOver.push(...(deletion ? [deletion] : decided));
      undoneRestrictions.push(...decide(true));
    }
    return { carriedOver, undoneRestrictions };
  }
}

const endsStream = (events: readonly DomainEvent[]): boolean => events.at(-1)?.type === 'AccountDeleted';

export function imposerOf(rule: Restriction, event: DomainEvent): StreamName | undefined {
  const channelId = rule.imposedBy?.(event as AnyEvent);
  return channelId && userStreamOf(channelId);
}
