import { limits } from '../../../config/limits.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner, type StreamName, type UserId } from '../../../events/ids.ts';
import { unpackCommitNumber, unpackPosition } from '../../../events/position.ts';
import type { Clock } from '../../../platform/clock.ts';
import { findLinks, type LookupPorts } from './lookups.ts';
import { readStreamAfter } from './user-commits.ts';
import { isRedacted } from '../../../events/redaction.ts';

// An event has the external id that its user had at that commit, so it is the same whenever it is read. A user is linked at most once.
// The link is found in the commits that pass through the feed, or else in the read model, or else in the user's stream.

/** The cache is emptied after this long, so that it keeps neither memory nor erased ids. */
const cacheMs = 60_000;

/** The user who owns a stream. */
export interface Owner {
  readonly userId: UserId;
  externalId: string | null;
  /** The number of the commit with the link, once it is found. */
  linkedAt: number | undefined;
  /** The stream has been searched up to this commit. */
  searchedTo: number;
}

export const externalIdAt = ({ externalId, linkedAt = 0 }: Owner, commit: number): string | null =>
  commit >= linkedAt ? externalId : null;

export class Owners {
  readonly #ports: LookupPorts & { readonly clock: Clock };
  readonly #cache = new Map<StreamName, Owner>();
  #cancelExpiry: (() => void) | undefined;

  constructor(ports: LookupPorts & { readonly clock: Clock }) {
    this.#ports = ports;
  }

  /** Returns undefined for a system stream. Call `complete` before you read the external id. */
  of(stream: StreamName): Owner | undefined {
    const cached = this.#cache.get(stream);
    const userId = cached ? undefined : streamOwner(stream);
    if (userId === undefined) return cached;
    if (this.#cache.size >= limits.feedCachedUsersMax) this.clear();
    this.#cancelExpiry ??= this.#ports.clock.after(cacheMs, () => this.clear());
    const owner: Owner = { userId, externalId: null, linkedAt: undefined, searchedTo: 0 };
    this.#cache.set(stream, owner);
    return owner;
  }

  /** Determines the external id of each owner as of its commit. */
  async complete(entries: readonly { readonly owner: Owner; readonly commit: RecordedCommit }[]): Promise<void> {
    await this.#dropErasedIds(entries.filter(({ commit }) => isRedacted(commit)).map(({ owner }) => owner));
    const unknown = entries.filter(({ owner, commit }) => !advance(owner, commit));
    if (unknown.length === 0) return;
    await this.#searchReadModel(unknown.map(({ owner }) => owner));
    for (const { owner, commit } of unknown) if (!advance(owner, commit)) await this.#searchStream(owner, commit.stream);
  }

  clear(): void {
    this.#cache.clear();
    this.#cancelExpiry?.();
    this.#cancelExpiry = undefined;
  }

  /** A redacted commit may be the first sign that its owner's cached id has been erased too. */
  async #dropErasedIds(owners: readonly Owner[]): Promise<void> {
    const { log } = this.#ports;
    for (const owner of new Set(owners))
      if (owner.externalId !== null) searchCommit(owner, await log.commitAt({ logId: log.id, commit: owner.linkedAt!, index: 0 }));
  }

  async #searchReadModel(owners: readonly Owner[]): Promise<void> {
    const { log } = this.#ports;
    const { checkpoint, links } = await findLinks(this.#ports, [...new Set(owners.map(({ userId }) => userId))]);
    for (const owner of owners) {
      const link = links.get(owner.userId);
      if (link === undefined) owner.searchedTo = Math.max(owner.searchedTo, checkpoint);
      else if (link.externalId !== null) setLink(owner, link.externalId, unpackCommitNumber(link.place));
      // Only the log still has the id of a deleted user, which consumers need in order to delete their copies.
      else if (owner.linkedAt === undefined) searchCommit(owner, await log.commitAt(unpackPosition(log.id, link.place)));
    }
  }

  async #searchStream(owner: Owner, stream: StreamName): Promise<void> {
    for await (const batch of readStreamAfter(this.#ports.log, stream, owner.searchedTo)) {
      for (const commit of batch) advance(owner, commit);
      if (owner.linkedAt !== undefined) return;
    }
  }
}

/** Extends the search to a commit. Returns false if the link may be in an earlier commit that has not been searched. */
function advance(owner: Owner, commit: RecordedCommit): boolean {
  if (owner.linkedAt !== undefined || commit.commit <= owner.searchedTo) return true;
  if ((commit.predecessor ?? 0) > owner.searchedTo) return false;
  searchCommit(owner, commit);
  owner.searchedTo = commit.commit;
  return true;
}

function searchCommit(owner: Owner, commit: RecordedCommit | undefined): void {
  if (commit === undefined) return;
  for (const event of commit.events) if (event.type === 'ExternalIdLinked') setLink(owner, event.externalId, commit.commit);
}

function setLink(owner: Owner, externalId: string, commit: number): void {
  // An erased id is empty.
  owner.externalId = externalId || null;
  owner.linkedAt = commit;
}
