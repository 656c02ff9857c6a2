import type { AccountListInput } from '../../network/federation/activities/list-import/service.ts';
import type { FollowOptions } from '../../network/graph/follow-options/events.ts';

export type AddressListKind = 'followed accounts' | 'followers' | 'blocked accounts' | 'muted accounts';

/** Blocks come first, in case the import has no room for all accounts. */
const imported = [
  ['blocked accounts', 'BLOCKS'],
  ['muted accounts', 'MUTES'],
  ['followed accounts', 'FOLLOWS'],
] as const;
const batchSize = 250;

/** Collects the accounts on other servers that an archive names. Each needs a lookup, so federation imports them in the background. */
export class RemoteAccounts {
  readonly ownHost: string;
  readonly #lists = new Map<AddressListKind, Map<string, Partial<FollowOptions>>>(imported.map(([kind]) => [kind, new Map()]));

  constructor(ownHost: string) {
    this.ownHost = ownHost;
  }

  add(kind: AddressListKind, address: string, options: Partial<FollowOptions>): void {
    this.#lists.get(kind)?.set(address, options);
  }

  *batches(): Generator<AccountListInput> {
    for (const [name, kind] of imported) {
      const remaining = [...this.#lists.get(name)!].map(([address, options]) => ({ address, ...options }));
      while (remaining.length > 0) yield { kind, accounts: remaining.splice(0, batchSize) };
    }
  }
}
