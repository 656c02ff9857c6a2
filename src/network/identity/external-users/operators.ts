import type { EventLog } from '../../../events/event-log.ts';
import { nameIdOf, type UserId } from '../../../events/ids.ts';
import type { Operators } from '../../../gateway/operators.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Handle } from '../../../platform/handle.ts';
import { readEveryHolder, type LoggedAccount } from '../handles/from-log.ts';
import { appointments } from '../roles/appointments.ts';

// A handle in `--operators` means the only account that has ever had it, so the role follows a rename and never passes to the next holder.
// A forgotten handle gives no role, because it looks unused, and a member could prepare one for a name that an operator is likely to list.
// A product's customers often choose their own handles, so an account with an external id gets no role from the list.
// These functions read the log, because a gateway also starts while the read models are being built.

const retryMs = 1_000;

interface Ports {
  readonly log: EventLog;
  readonly clock: Clock;
}

/** Decides whom `--operators` gives the role. It continues in the background while the log is unavailable, or a handle has no account. */
export async function screenOperators(operators: Operators, { log, clock }: Ports, signal: AbortSignal): Promise<void> {
  const eligible = new Set<UserId>();
  let pending = operators.handles;
  async function screen(): Promise<void> {
    const found = await Promise.all(pending.map((handle) => readEveryHolder(log, handle)));
    for (const [at, [first, ...later]] of found.entries()) {
      const nameId = nameIdOf(pending[at]!, log.namespace);
      // An account that is created with the handle as its key has the role at once.
      if (first === undefined) eligible.add(nameId);
      else if (later.length === 0 && !first.hasExternalId && !first.held.get(nameId)!.isForgotten) eligible.add(first.id);
    }
    pending = pending.filter((_, at) => found[at]!.length === 0);
    operators.setEligible([...eligible]);
  }
  async function attempt(): Promise<void> {
    await screen().catch(() => undefined);
    if (pending.length > 0 && !signal.aborted) void clock.sleep(retryMs, signal).then(attempt);
  }
  operators.setEligible(undefined);
  await attempt();
}

/** Returns a warning for each handle in `--operators` that gives nobody the role, or that its account no longer has. */
export async function describeRefusedOperators(log: EventLog, handles: readonly Handle[] | 'everybody'): Promise<string[]> {
  if (handles === 'everybody' || handles.length === 0) return [];
  const { value: appointed } = await appointments.read(log);
  return describeEach(log, handles, (handle, holders) => {
    const [first] = holders;
    if (holders.length > 1)
      return `--operators gives "${handle}" no role, because ${describeHolders(holders)}. Remove it from the list, and run: npx starling operator add HANDLE`;
    if (first === undefined || appointed.includes(first.id)) return undefined;
    if (first.held.get(nameIdOf(handle, log.namespace))!.isForgotten)
      return `--operators gives "${handle}" no role, because it is a forgotten handle. List the operator's current handle instead.`;
    if (first.hasExternalId)
      return `--operators gives "${handle}" no role, because that account has an external id and may belong to one of your product's users. If it is your own, run: npx starling operator add ${first.handle}`;
    return first.handle === handle
      ? undefined
      : `--operators makes ${first.handle} an operator, because "${handle}" is their former handle. List their current handle instead.`;
  });
}

/** Returns a warning for each handle in `--suggest` that suggests nobody, by the same rule. */
export function describeRefusedSuggestions(log: EventLog, handles: readonly Handle[] = []): Promise<string[]> {
  return describeEach(log, handles, (handle, holders) =>
    holders.length > 1
      ? `--suggest ignores "${handle}", because ${describeHolders(holders)}. List another current or former handle of the account that you mean.`
      : undefined,
  );
}

const describeHolders = (holders: readonly LoggedAccount[]): string =>
  `several accounts have had that handle (now ${holders.map(({ handle }) => handle).join(', ')})`;

async function describeEach(
  log: EventLog,
  handles: readonly Handle[],
  describe: (handle: Handle, holders: readonly LoggedAccount[]) => string | undefined,
): Promise<string[]> {
  const warnings = await Promise.all(handles.map(async (handle) => describe(handle, await readEveryHolder(log, handle))));
  return warnings.filter((warning) => warning !== undefined);
}
