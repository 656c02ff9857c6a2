import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { streamOwner, userStreamOf, type StreamName } from '../../events/ids.ts';
import { undoRuleOf } from '../../network/events.ts';
import type { CarryOver, OtherStreams, Restriction } from '../../network/model/declarations/undo-rule.ts';
import type { Repair } from './erased-content.ts';
import { GroupMembers } from './group-members.ts';

type Rule = CarryOver | Restriction;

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
  readonly #undone = new Map<StreamName, Map<Rule, DomainEvent[]>>();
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
      if (rule === 'harmless' || 'warn' in rule || (owner !== undefined && !this.#accounts.has(stream))) continue;
      const byRule = this.#undone.get(stream) ?? new Map<Rule, DomainEvent[]>();
      if (!byRule.get(rule)?.push(event)) this.#undone.set(stream, byRule.set(rule, [event]));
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
      const decided = [...byRule]
        .map(([rule, undone]) => ({ stream, rule, events: rule.carryOver(undone as never, kept as never, others) as DomainEvent[] }))
        .filter(({ events }) => events.length > 0);
      const deletion = decided.find(({ events }) => endsStream(events));
      if (objection === 'all' || objection.has(stream))
        for (const each of decided) ('describe' in each.rule ? undoneRestrictions : carriedOver).push(each);
      else carriedOver.push(...(deletion ? [deletion] : decided));
    }
    return { carriedOver, undoneRestrictions };
  }
}

const endsStream = (events: readonly DomainEvent[]): boolean => events.at(-1)?.type === 'AccountDeleted';
