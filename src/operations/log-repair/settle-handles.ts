import type { DomainEvent } from '../../events/event-types.ts';
import { customIdOf, nameIdOf, streamOwner, userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import { commandLineChanger } from '../../network/identity/handles/events.ts';
import { handleSetBy } from '../../network/identity/handles/from-log.ts';
import { toGeneratedHandle, type Handle } from '../../platform/handle.ts';

// A recovery can undo the rename or the deletion that freed a handle, and a repair can lose it, while the rename that took the handle stays.
// One account then keeps the handle, and any other gets a generated one.

export interface SettledHandles {
  /** To be appended after everything else. */
  readonly events: readonly { readonly stream: StreamName; readonly event: DomainEvent }[];
  readonly displaced: readonly { readonly former: Handle; readonly handle: Handle }[];
}

interface Renamed {
  version: number;
  keepsAddress: boolean;
  /** Orders the accounts by when they got their handles. */
  since: number;
}

/** Follows the handles of a recovered or repaired log. */
export class RecoveredHandles {
  readonly #handles = new Map<StreamName, Handle>();
  readonly #renamed = new Map<StreamName, Renamed>();
  /** By `nameIdOf`, for the names that a rename has touched. */
  readonly #lastHolders = new Map<UserId, StreamName>();
  readonly #deleted = new Set<StreamName>();
  #changes = 0;

  /** Takes each event of that log, in order. */
  apply(stream: StreamName, event: DomainEvent): void {
    const handle = handleSetBy(event);
    if (handle) this.#handles.set(stream, handle);
    if (event.type === 'AccountDeleted') this.#deleted.add(stream);
    if (event.type !== 'HandleChanged' && event.type !== 'HandleClaimsVoided') return;
    const renamed = this.#renamed.getOrInsert(stream, { version: 0, keepsAddress: false, since: 0 });
    renamed.version = event.version;
    if (event.type === 'HandleClaimsVoided') return;
    this.#lastHolders.set(event.nameId, stream);
    if (handle) Object.assign(renamed, { keepsAddress: event.keepsAddress ?? false, since: (this.#changes += 1) });
  }

  handleOf(stream: StreamName): Handle | undefined {
    return this.#handles.get(stream);
  }

  /** Returns the events after which each handle of a live account belongs to it alone, and leads to it. `keeper` is the one that took it first or last. */
  settle(namespace: string, keeper: 'first' | 'last'): SettledHandles {
    const events: SettledHandles['events'][number][] = [];
    const displaced: SettledHandles['displaced'][number][] = [];
    const live = this.#lastHolders.size === 0 ? [] : [...this.#handles].filter(([stream]) => !this.#deleted.has(stream));
    const stateOf = (stream: StreamName): Renamed => this.#renamed.get(stream) ?? { version: 0, keepsAddress: false, since: 0 };
    for (const [handle, holders] of Map.groupBy(live, ([, each]) => each)) {
      const nameId = nameIdOf(handle, namespace);
      const byAge = holders.map(([stream]) => stream).toSorted((a, b) => stateOf(a).since - stateOf(b).since);
      const [kept, ...others] = keeper === 'first' ? byAge : byAge.toReversed();
      for (const stream of others) {
        const { version } = stateOf(stream);
        const generated = toGeneratedHandle(customIdOf(`recovered ${stream} ${version}`, namespace).replaceAll('-', ''));
        const change = { handle: generated, nameId: nameIdOf(generated, namespace), former: handle, formerId: nameId };
        events.push(
          { stream: userStreamOf(change.nameId), event: { type: 'HandleClaimed', userId: streamOwner(stream)!, version, number: 1 } },
          { stream, event: { type: 'HandleChanged', version: version + 1, ...change, keepsAddress: true, by: commandLineChanger } },
        );
        displaced.push({ former: handle, handle: generated });
      }
      // A name leads to the account in the latest event about it.
      if (others.length === 0 && (this.#lastHolders.get(nameId) ?? kept) === kept) continue;
      const { version, keepsAddress } = stateOf(kept!);
      events.push({
        stream: kept!,
        event: { type: 'HandleChanged', version: version + 1, handle, nameId, ...(keepsAddress && { keepsAddress }) },
      });
    }
    for (const { stream, event } of events) this.apply(stream, event);
    return { events, displaced };
  }
}
