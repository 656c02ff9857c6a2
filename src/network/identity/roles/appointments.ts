import type { EventLog, ExpectedVersion, RecordedCommit } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Operators } from '../../../gateway/operators.ts';
import { readLastEvent } from '../../model/system-stream.ts';
import { operatorsStream } from './events.ts';

/** The operators whose role is stored in the log. */
export interface Appointments {
  readonly operatorIds: readonly UserId[];
  /** How many times the list has changed. */
  readonly revision: number;
  readonly head: ExpectedVersion;
}

/** @throws {LogUnavailable} */
export async function readAppointments(log: EventLog): Promise<Appointments> {
  const { head, event } = await readLastEvent(log, operatorsStream, 'OperatorsChanged');
  return { operatorIds: event?.operatorIds ?? [], revision: head === 'no-stream' ? 0 : head.version + 1, head };
}

/** Keeps a gateway's `Operators` current. It follows the gateway's log subscription, so checking a role needs no read. */
export class AppointmentWatcher {
  readonly #log: EventLog;
  readonly #operators: Operators;
  #commit = -1;

  constructor(log: EventLog, operators: Operators) {
    this.#log = log;
    this.#operators = operators;
  }

  async load(): Promise<void> {
    const { operatorIds, head } = await readAppointments(this.#log);
    this.#update(operatorIds, head === 'no-stream' ? 0 : head.position.commit);
  }

  apply(commits: readonly RecordedCommit[]): void {
    const last = commits.findLast(({ stream }) => stream === operatorsStream);
    if (last?.events[0].type === 'OperatorsChanged') this.#update(last.events[0].operatorIds, last.commit);
  }

  #update(operatorIds: readonly UserId[], commit: number): void {
    if (commit <= this.#commit) return;
    this.#commit = commit;
    this.#operators.setAppointed(operatorIds);
  }
}
