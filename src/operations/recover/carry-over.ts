import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { StreamName } from '../../events/ids.ts';
import { undoRuleOf } from '../../network/events.ts';
import type { CarryOver } from '../../network/model/undo-rule.ts';
import type { Repair } from './erased-content.ts';

/** Events that a recovery appends, because undoing later ones would publish or open something. */
export interface CarriedOver {
  readonly stream: StreamName;
  readonly rule: CarryOver;
  readonly events: readonly DomainEvent[];
}

/** Collects the omitted events that have a `CarryOver` rule. */
export class CarryOvers {
  readonly #undone = new Map<StreamName, Map<CarryOver, DomainEvent[]>>();

  omit({ stream, events }: RecordedCommit): void {
    for (const event of events) {
      const rule = undoRuleOf(event.type);
      if (rule === 'harmless' || 'warn' in rule) continue;
      const byRule = this.#undone.get(stream) ?? new Map<CarryOver, DomainEvent[]>();
      if (!byRule.get(rule)?.push(event)) this.#undone.set(stream, byRule.set(rule, [event]));
    }
  }

  /** The events follow the `repairs` of their stream. */
  async decide(log: EventLog, lastKept: number, repairs: ReadonlyMap<StreamName, readonly Repair[]>): Promise<CarriedOver[]> {
    const carried: CarriedOver[] = [];
    for (const [stream, byRule] of this.#undone) {
      const kept: DomainEvent[] = [];
      for await (const commits of log.read(stream)) for (const { commit, events } of commits) if (commit <= lastKept) kept.push(...events);
      for (const repair of repairs.get(stream) ?? []) if (repair !== 'password') kept.push(repair);
      if (kept.at(-1)?.type === 'AccountDeleted') continue;
      for (const [rule, undone] of byRule) {
        const events = rule.carryOver(undone as never, kept as never) as unknown as DomainEvent[];
        if (events.length > 0) carried.push({ stream, rule, events });
      }
    }
    return carried;
  }
}
