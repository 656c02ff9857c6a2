import type { Handle } from '../platform/handle.ts';
import { nameIdOf, type UserId } from '../events/ids.ts';
import { serverMessage } from '../i18n/server-message.ts';
import { apiError } from './errors.ts';

/** The users listed in `--operators`, and those whom the event log appoints. */
export class Operators {
  /** The handles in `--operators`. */
  readonly handles: readonly Handle[];
  readonly #isDashboardPublic: boolean;
  readonly #configured: readonly UserId[];
  readonly #former: readonly UserId[];
  /** The configured users who get the role. Undefined while that is being checked. */
  #eligible: readonly UserId[] | undefined;
  #appointed: readonly UserId[] | undefined;
  #named: readonly UserId[];

  constructor(handles: readonly Handle[] | 'everybody', namespace: string, formerHandles: readonly Handle[] = []) {
    this.#former = formerHandles.map((handle) => nameIdOf(handle, namespace));
    this.#isDashboardPublic = handles === 'everybody';
    this.handles = handles === 'everybody' ? [] : handles;
    this.#configured = this.handles.map((handle) => nameIdOf(handle, namespace));
    this.#named = this.#eligible = this.#configured;
  }

  /** Only these users have power over others. `*` merely makes the operations dashboard public. */
  get named(): readonly UserId[] {
    return this.#named;
  }

  /** Whether someone missing from `named` has certainly lost the role. An empty `--operators` may be a forgotten flag. */
  get isComplete(): boolean {
    return this.#configured.length > 0 && this.#eligible !== undefined && this.#appointed !== undefined;
  }

  setAppointed(userIds: readonly UserId[]): void {
    this.#appointed = userIds;
    this.#update();
  }

  /** Sets the accounts that get the role from `--operators`. Undefined gives it to nobody, while they are being looked up. */
  setEligible(userIds: readonly UserId[] | undefined): void {
    this.#eligible = userIds;
    this.#update();
  }

  #update(): void {
    this.#named = [...new Set([...(this.#eligible ?? []), ...(this.#appointed ?? [])])];
  }

  has(viewerId: UserId | null): boolean {
    return this.#isDashboardPublic || (viewerId !== null && this.named.includes(viewerId));
  }

  /** Operators' handles are reserved, because anyone who registered one would become an operator. A new operator may take a former one. */
  isReserved(nameId: UserId, becomesOperator = false): boolean {
    return [this.#configured, becomesOperator ? [] : this.#former, this.named].some((ids) => ids.includes(nameId));
  }

  /** @throws FORBIDDEN unless the viewer is an operator. */
  authorize(viewerId: UserId | null): void {
    if (!this.has(viewerId)) throw apiError('FORBIDDEN', serverMessage('error.operatorRequired'));
  }
}
