import { nameIdOf, type UserId } from '../../events/ids.ts';
import { readHolders } from '../../network/model/handle-holders.ts';
import type { Holder } from '../../network/model/rows/user-row.ts';
import { readEveryHolder } from '../../network/identity/handles/from-log.ts';
import type { AccountKey, Handle } from '../../platform/handle.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { ImportContext } from '../context.ts';
import { createUserIds, type FileUser, handleOf } from '../users.ts';

export interface NamedContext extends ImportContext {
  readonly names: Names;
}

const batchSize = 1_000;

/** Resolves the usernames in the files to accounts, once for the whole import. Call `load` for a name before any other method. */
export class Names {
  readonly #context: ImportContext;
  readonly #ownIdOf: (user: FileUser) => UserId;
  readonly #loaded = new Set<FileUser>();
  /** Only the names that a rename has touched, or whose accounts will get a generated key. */
  readonly #holders = new Map<Handle, Holder['account']>();
  #database: Promise<Queryable> | undefined;

  constructor(context: ImportContext) {
    this.#context = context;
    this.#ownIdOf = createUserIds(context.namespace);
    if (context.member) this.set(context.member.handle, context.member);
  }

  async load(users: Iterable<FileUser>): Promise<void> {
    const unknown = [...users].filter((user) => !this.#loaded.has(user));
    for (let from = 0; from < unknown.length; from += batchSize) {
      this.#context.signal.throwIfAborted();
      const some = unknown.slice(from, from + batchSize);
      const holders = await this.#read(some);
      for (const user of some) {
        const holder = holders.get(this.#ownIdOf(user));
        if (holder && !this.#holders.has(handleOf(user))) this.#holders.set(handleOf(user), holder.account);
        this.#loaded.add(user);
      }
    }
  }

  set(handle: Handle, account: NonNullable<Holder['account']>): void {
    this.#holders.set(handle, account);
  }

  /** Null if the name is forgotten, and undefined if it leads to the account that has it as its key. */
  readonly holderOf = (user: FileUser): Holder['account'] | undefined =>
    this.#holders.size === 0 ? undefined : this.#holders.get(handleOf(user));

  /** The account may not exist. A forgotten name gets an id that no account has. */
  readonly idOf = (user: FileUser): UserId => {
    const holder = this.holderOf(user);
    return holder === null ? nameIdOf('' as Handle, this.#context.namespace) : (holder?.id ?? this.#ownIdOf(user));
  };

  /** The ids of posts and commands derive from it, so that a repeated import finds them after a rename, and the name's next holder does not. */
  readonly keyOf = (user: FileUser): AccountKey => this.holderOf(user)?.key ?? (handleOf(user) as AccountKey);

  /** As in `details.resolvedNames`. */
  readonly findKey = (name: Handle): AccountKey | null | undefined => {
    const holder = this.holderOf(name);
    return holder && holder.key;
  };

  async #read(users: readonly FileUser[]): Promise<ReadonlyMap<UserId, Holder>> {
    const { readModels, log } = this.#context;
    const database = await (this.#database ??= readModels?.());
    if (database) return readHolders(database, users.map(this.#ownIdOf));
    const holders = new Map<UserId, Holder>();
    for (const user of log ? users : []) {
      const nameId = this.#ownIdOf(user);
      const last = (await readEveryHolder(log!, handleOf(user))).at(-1);
      if (last?.held.get(nameId)!.isForgotten) holders.set(nameId, { account: null });
      else if (last && last.id !== nameId) holders.set(nameId, { account: { id: last.id, key: last.key } });
    }
    return holders;
  }
}
