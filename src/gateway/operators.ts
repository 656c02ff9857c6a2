import type { Handle } from '../platform/handle.ts';
import type { UserId } from '../events/ids.ts';
import { userIdOf } from '../events/ids.ts';
import { serverMessage } from '../i18n/server-message.ts';
import { apiError } from './errors.ts';

/** The users listed in `--operators`. */
export class Operators {
  readonly #named: ReadonlySet<UserId> | 'everybody';

  constructor(handles: readonly Handle[] | 'everybody', namespace: string) {
    this.#named = handles === 'everybody' ? handles : new Set(handles.map((handle) => userIdOf(handle, namespace)));
  }

  /** Only explicitly listed operators have power over other users. `*` merely makes the operations dashboard public. */
  get named(): readonly UserId[] {
    return this.#named === 'everybody' ? [] : [...this.#named];
  }

  has(viewerId: UserId | null): boolean {
    return this.#named === 'everybody' || (viewerId !== null && this.#named.has(viewerId));
  }

  /** Operators' handles are reserved, because anyone who registered one would become an operator. */
  isReserved(userId: UserId): boolean {
    return this.#named !== 'everybody' && this.#named.has(userId);
  }

  /** @throws FORBIDDEN unless the viewer is an operator. */
  authorize(viewerId: UserId | null): void {
    if (!this.has(viewerId)) throw apiError('FORBIDDEN', serverMessage('error.operatorRequired'));
  }
}
