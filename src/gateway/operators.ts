import type { Handle } from '../platform/handle.ts';
import type { UserId } from '../events/ids.ts';
import { userIdOf } from '../events/ids.ts';
import { apiError } from './errors.ts';

/** Whom the setting `--operators` names: they see more of the system than others do. */
export class Operators {
  readonly #named: ReadonlySet<UserId> | 'everybody';

  constructor(handles: readonly Handle[] | 'everybody', namespace: string) {
    this.#named = handles === 'everybody' ? handles : new Set(handles.map((handle) => userIdOf(handle, namespace)));
  }

  /** Only these have power over others: `*` opens nothing but the view of the system. */
  get named(): readonly UserId[] {
    return this.#named === 'everybody' ? [] : [...this.#named];
  }

  has(viewerId: UserId | null): boolean {
    return this.#named === 'everybody' || (viewerId !== null && this.#named.has(viewerId));
  }

  /** Is it the handle of an operator by name? Then strangers must not register it: they would be the operator. */
  reserve(userId: UserId): boolean {
    return this.#named !== 'everybody' && this.#named.has(userId);
  }

  /** @throws FORBIDDEN for whom the settings do not name. */
  admit(viewerId: UserId | null): void {
    if (!this.has(viewerId)) throw apiError('FORBIDDEN', 'Only operators see this. The setting --operators names them by their handles.');
  }
}
