import { customIdOf, parseAccountKey, userIdOf, type UserId } from '../../../events/ids.ts';
import { toGeneratedHandle, type AccountKey, type Handle } from '../../../platform/handle.ts';
import type { RegisterUser } from '../accounts/commands.ts';
import { claimName, isForeignAddress, type Claimer } from './claims.ts';
import { readName, type NameServices, type NameState } from './queries.ts';

/** A `RegisterUser` with the handle that was asked for, which may not become the key. */
export type Registration = Omit<RegisterUser, 'handle' | 'firstHandle'> & { readonly handle: Handle };

export interface AccountPlan {
  readonly userId: UserId;
  readonly key: AccountKey;
  readonly name: NameState;
  /** The account is the handle's owner, whose actor accepts only a retry of its own registration. */
  readonly exists: boolean;
}

/**
 * Decides which account a sign-up with this handle creates. The handle becomes the key, unless it has a dot or its stream is in use.
 * With `takesFormer`, it can be a former handle of another account.
 */
export async function planAccount(services: NameServices, handle: Handle, takesFormer = false): Promise<AccountPlan> {
  const name = await readName(services, handle);
  const { owner, claim } = name;
  if (owner && (owner.isCurrent || !takesFormer)) return { userId: owner.id, key: owner.key, name, exists: true };
  const planWith = (key: AccountKey): AccountPlan => ({ userId: userIdOf(key, services.namespace), key, name, exists: false });
  const ownKey = !owner && !claim && parseAccountKey(handle);
  if (ownKey) return planWith(ownKey);
  // The key follows from the claim, so that concurrent sign-ups and retries compete for one account.
  const planFor = (number: number) =>
    planWith(toGeneratedHandle(customIdOf(`${handle} ${number}`, services.namespace).replaceAll('-', '')));
  const begun = claim?.isOpen && planFor(claim.number);
  return begun && begun.userId === claim.userId ? begun : planFor((claim?.number ?? 0) + 1);
}

/** Claims the handle if the plan needs that, and returns the command for `plan.userId`. Undefined if someone else was faster. */
export async function prepareAccount(claimer: Claimer, plan: AccountPlan, registration: Registration): Promise<RegisterUser | undefined> {
  const { userId, key, name, exists } = plan;
  const command = { ...registration, handle: key };
  if (exists || key === name.handle) return command;
  if (!(await claimName(claimer, name, userId, 0))) return undefined;
  const keepsAddress = await isForeignAddress(claimer, name, userId);
  return { ...command, firstHandle: { handle: name.handle, nameId: name.nameId, ...(keepsAddress && { keepsAddress }) } };
}
