import { limits } from '../../config/limits.ts';
import type { Deadline } from '../deadline.ts';
import { acceptsCommands, type Generations, type Heartbeat } from './heartbeat.ts';
import type { Member, Peer } from './members.ts';
import { oldestSupported } from './oldest-supported.ts';
import { placeShards } from './placement.ts';

interface RemoteNode {
  readonly id: string;
  heartbeat: Heartbeat;
  clockOffset: Deadline;
  /** On the monotonic clock of this node. */
  receivedAt: number;
}

/** The effect of a heartbeat on the table. `full` means that it was ignored because the cluster has too many nodes. */
type Change = 'joined' | 'left' | 'changed' | 'nothing' | 'full';

/** The live nodes and the owner of each shard, as seen by this node (`self`). */
export class MemberTable {
  readonly #self: Peer;
  readonly #others = new Map<string, RemoteNode>();
  #owners: readonly (Peer | undefined)[] = [];
  #placedOn = '';

  constructor(self: Peer) {
    this.#self = self;
  }

  get(id: string): Heartbeat | undefined {
    return this.#others.get(id)?.heartbeat;
  }

  ownerOf(shard: number): Peer | undefined {
    return this.#owners[shard];
  }

  receive(heartbeat: Heartbeat, clockOffset: Deadline, receivedAt: number): Change {
    const { id } = heartbeat;
    const known = this.#others.get(id);
    if (known !== undefined && heartbeat.seq <= known.heartbeat.seq) return 'nothing';
    if (heartbeat.phase === 'gone') return this.#others.delete(id) ? 'left' : 'nothing';
    if (known === undefined) {
      if (this.#others.size + 1 >= limits.membersMax) return 'full';
      this.#others.set(id, { id, heartbeat, clockOffset, receivedAt });
      return 'joined';
    }
    const { phase, deaf, losses } = known.heartbeat;
    Object.assign(known, { heartbeat, clockOffset, receivedAt });
    return phase === heartbeat.phase && deaf === heartbeat.deaf && losses === heartbeat.losses ? 'nothing' : 'changed';
  }

  /** Removes and returns the nodes that have sent no heartbeat since the given time. */
  removeExpired(since: number): readonly Heartbeat[] {
    const expired = [...this.#others.values()].filter(({ receivedAt }) => receivedAt < since).map(({ heartbeat }) => heartbeat);
    for (const { id } of expired) this.#others.delete(id);
    return expired;
  }

  /** Distributes the shards across the nodes that accept commands. */
  assignShards(selfAcceptsCommands: boolean): void {
    const serving = [...this.#others.values()].filter(({ heartbeat }) => acceptsCommands(heartbeat)).map(({ id }) => id);
    if (selfAcceptsCommands) serving.push(this.#self.id);
    const placedOn = serving.toSorted().join(' ');
    if (placedOn === this.#placedOn) return;
    this.#placedOn = placedOn;
    this.#owners = placeShards(serving).map((id) => (id === this.#self.id ? this.#self : this.#others.get(id)));
  }

  /** Describes a node for display. `lastSeenAt` is in milliseconds since the epoch, on this node's clock. */
  toMember({ seq: _seq, clocks: _clocks, ...rest }: Heartbeat, lastSeenAt: number): Member {
    return { ...rest, lastSeenAt, shards: this.#owners.flatMap((owner, shard) => (owner?.id === rest.id ? [shard] : [])) };
  }

  /** Describes all other nodes, given this node's current clock readings. */
  others(now: Deadline): readonly Member[] {
    return [...this.#others.values()].map(({ heartbeat, receivedAt }) =>
      this.toMember(heartbeat, now.wallMs - Math.round(now.monotonicMs - receivedAt)),
    );
  }

  /** Returns the newest versions that every node supports. An unsupported node that was started by mistake must not stop all writes. */
  supportedVersions(self: Generations): Generations {
    let { events, messages, tables = 0 } = self;
    for (const { heartbeat } of this.#others.values()) {
      events = Math.min(events, heartbeat.understands.events);
      messages = Math.min(messages, heartbeat.understands.messages);
      tables = Math.min(tables, heartbeat.understands.tables ?? 0);
    }
    return {
      events: Math.max(events, oldestSupported.events),
      messages: Math.max(messages, oldestSupported.messages),
      ...(tables > 0 && { tables }),
    };
  }
}
