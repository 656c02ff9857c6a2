import { limits } from '../../config/limits.ts';
import type { Deadline } from '../deadline.ts';
import { takesCommands } from './heartbeat.ts';
import type { Generations, Heartbeat } from './heartbeat.ts';
import type { Member, Peer } from './members.ts';
import { placeShards } from './placement.ts';

interface Other {
  readonly id: string;
  heartbeat: Heartbeat;
  ahead: Deadline;
  /** On the monotonic clock of this node. */
  heardAt: number;
}

/** What a heartbeat of another node changed. `full`: there are too many nodes, and it is ignored. */
type Change = 'joined' | 'left' | 'changed' | 'nothing' | 'full';

/** The nodes that are held alive, and who owns which shard. `self`: this node. */
export class MemberTable {
  readonly #self: Peer;
  readonly #others = new Map<string, Other>();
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

  hear(heartbeat: Heartbeat, ahead: Deadline, heardAt: number): Change {
    const { id } = heartbeat;
    const known = this.#others.get(id);
    if (known !== undefined && heartbeat.seq <= known.heartbeat.seq) return 'nothing';
    if (heartbeat.phase === 'gone') return this.#others.delete(id) ? 'left' : 'nothing';
    if (known === undefined) {
      if (this.#others.size + 1 >= limits.membersMax) return 'full';
      this.#others.set(id, { id, heartbeat, ahead, heardAt });
      return 'joined';
    }
    const { phase, deaf, losses } = known.heartbeat;
    Object.assign(known, { heartbeat, ahead, heardAt });
    return phase === heartbeat.phase && deaf === heartbeat.deaf && losses === heartbeat.losses ? 'nothing' : 'changed';
  }

  /** Removes the nodes that were not heard since then, and returns them. */
  removeSilent(since: number): readonly Heartbeat[] {
    const silent = [...this.#others.values()].filter(({ heardAt }) => heardAt < since).map(({ heartbeat }) => heartbeat);
    for (const { id } of silent) this.#others.delete(id);
    return silent;
  }

  /** Places the shards on all nodes that take commands. */
  place(selfTakesCommands: boolean): void {
    const serving = [...this.#others.values()].filter(({ heartbeat }) => takesCommands(heartbeat)).map(({ id }) => id);
    if (selfTakesCommands) serving.push(this.#self.id);
    const placedOn = serving.toSorted().join(' ');
    if (placedOn === this.#placedOn) return;
    this.#placedOn = placedOn;
    this.#owners = placeShards(serving).map((id) => (id === this.#self.id ? this.#self : this.#others.get(id)));
  }

  /** For people to look at. `lastSeenAt`: milliseconds since the epoch, by the clock of this node. */
  memberOf({ seq: _seq, clocks: _clocks, ...rest }: Heartbeat, lastSeenAt: number): Member {
    return { ...rest, lastSeenAt, shards: this.#owners.flatMap((owner, shard) => (owner?.id === rest.id ? [shard] : [])) };
  }

  /** All nodes but this one. `now`: what the clocks of this node show. */
  others(now: Deadline): readonly Member[] {
    return [...this.#others.values()].map(({ heartbeat, heardAt }) =>
      this.memberOf(heartbeat, now.wallMs - Math.round(now.monotonicMs - heardAt)),
    );
  }

  /** What all nodes understand. */
  understood(self: Generations): Generations {
    let { events, messages, tables = 0 } = self;
    for (const { heartbeat } of this.#others.values()) {
      events = Math.min(events, heartbeat.understands.events);
      messages = Math.min(messages, heartbeat.understands.messages);
      tables = Math.min(tables, heartbeat.understands.tables ?? 0);
    }
    return { events, messages, ...(tables > 0 && { tables }) };
  }
}
