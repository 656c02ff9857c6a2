import type { Clock } from '../../../platform/clock.ts';
import { limits } from '../../../config/limits.ts';

/** Something that people should hear of, and when, in milliseconds since the epoch. */
export interface NodeEvent {
  readonly at: number;
  readonly text: string;
}

/** What is looked at of a node. */
export interface WatchedNode {
  readonly id: string;
  readonly name?: string;
  readonly pid?: number;
  /** Milliseconds since the epoch. */
  readonly lastSeenAt: number;
  readonly shards: { readonly length: number };
}

const keptMax = 30;
const lookEveryMs = 250;

/** How people call a node. */
export const nameOf = ({ id, name }: Pick<WatchedNode, 'id' | 'name'>): string => name ?? id;

/** Which nodes came, went, or vanished while somebody looked. */
export class NodeEvents {
  readonly latest: NodeEvent[] = [];
  readonly #clock: Clock;
  readonly #members: () => readonly WatchedNode[];
  /** Undefined before the first look. */
  #known: ReadonlyMap<string, WatchedNode> | undefined;

  constructor(clock: Clock, members: () => readonly WatchedNode[]) {
    this.#clock = clock;
    this.#members = members;
  }

  async watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.look();
      await this.#clock.sleep(lookEveryMs, signal);
    }
  }

  look(): void {
    const members = new Map(this.#members().map((member) => [member.id, member]));
    const before = this.#known ?? members;
    this.#known = members;
    const now = this.#clock.now();
    for (const [id, member] of before) {
      if (members.has(id)) continue;
      // One that stops says goodbye. One that was killed is missed after a while.
      const isSilent = now - member.lastSeenAt >= limits.memberSilentMs;
      this.#note(`${about(member)} ${isSilent ? 'does not answer any more' : 'has stopped'}${shardsOf(member, 'move to other nodes')}`);
    }
    for (const [id, member] of members) {
      const known = before.get(id);
      if (known === undefined) this.#note(`${about(member)} has joined`);
      if ((known?.shards.length ?? 0) === 0 && member.shards.length > 0) this.#note(`${about(member)} serves${shardsOf(member, '')}`);
    }
  }

  #note(text: string): void {
    this.latest.unshift({ at: this.#clock.now(), text });
    this.latest.splice(keptMax);
  }
}

const about = (member: WatchedNode): string => `${nameOf(member)}${member.pid === undefined ? '' : ` (pid ${member.pid})`}`;

function shardsOf({ shards }: WatchedNode, what: string): string {
  if (shards.length === 0) return '';
  return what === '' ? ` ${shards.length} shards` : `: its ${shards.length} shards ${what}`;
}
