import type { Clock } from '../../../platform/clock.ts';
import { limits } from '../../../config/limits.ts';
import { serverMessage, type ServerMessage } from '../../../i18n/server-message.ts';

/** A cluster membership change to show on the dashboard. `at` is in epoch milliseconds. */
export interface NodeEvent {
  readonly at: number;
  readonly text: string;
  readonly messageId: ServerMessage['messageId'];
  readonly messageParameters: NonNullable<ServerMessage['messageParameters']>;
}

export interface WatchedNode {
  readonly id: string;
  readonly name?: string;
  readonly pid?: number;
  /** Milliseconds since the epoch. */
  readonly lastSeenAt: number;
  readonly shards: { readonly length: number };
}

const eventsMax = 30;
const pollMs = 250;

/** A node's display name. */
export const nameOf = ({ id, name }: Pick<WatchedNode, 'id' | 'name'>): string => name ?? id;

/** Polls cluster membership, and records when nodes join, stop or become unresponsive. */
export class NodeEvents {
  readonly latest: NodeEvent[] = [];
  readonly #clock: Clock;
  readonly #members: () => readonly WatchedNode[];
  /** Undefined before the first poll. */
  #known: ReadonlyMap<string, WatchedNode> | undefined;

  constructor(clock: Clock, members: () => readonly WatchedNode[]) {
    this.#clock = clock;
    this.#members = members;
  }

  async watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.poll();
      await this.#clock.sleep(pollMs, signal);
    }
  }

  poll(): void {
    const members = new Map(this.#members().map((member) => [member.id, member]));
    const before = this.#known ?? members;
    this.#known = members;
    const now = this.#clock.now();
    for (const [id, member] of before) {
      if (members.has(id)) continue;
      // A node that shuts down announces it. A crashed node is detected only when its heartbeat times out.
      const isUnresponsive = now - member.lastSeenAt >= limits.memberSilentMs;
      this.#record(describeDeparture(member, isUnresponsive));
    }
    for (const [id, member] of members) {
      const known = before.get(id);
      if (known === undefined) this.#record(serverMessage('nodeEvent.joined', { node: labelOf(member) }));
      if ((known?.shards.length ?? 0) === 0 && member.shards.length > 0)
        this.#record(serverMessage('nodeEvent.serving', { node: labelOf(member), shards: member.shards.length }));
    }
  }

  #record({ message, messageId, messageParameters = [] }: ServerMessage): void {
    this.latest.unshift({ at: this.#clock.now(), text: message, messageId, messageParameters });
    this.latest.splice(eventsMax);
  }
}

const labelOf = (member: WatchedNode): string => `${nameOf(member)}${member.pid === undefined ? '' : ` (pid ${member.pid})`}`;

function describeDeparture(member: WatchedNode, isUnresponsive: boolean): ServerMessage {
  const [node, shards] = [labelOf(member), member.shards.length];
  if (shards === 0) return serverMessage(isUnresponsive ? 'nodeEvent.unresponsive' : 'nodeEvent.stopped', { node });
  return serverMessage(isUnresponsive ? 'nodeEvent.unresponsiveWithShards' : 'nodeEvent.stoppedWithShards', { node, shards });
}
