import type { Clock } from '../../../platform/clock.ts';
import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { ServerMessage } from '../../../i18n/server-message.ts';

/** Something that people should hear of, and when, in milliseconds since the epoch. */
export interface NodeEvent {
  readonly at: number;
  readonly text: string;
  readonly messageId: ServerMessage['messageId'];
  readonly messageParameters: NonNullable<ServerMessage['messageParameters']>;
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
      this.#note(describeDeparture(member, isSilent));
    }
    for (const [id, member] of members) {
      const known = before.get(id);
      if (known === undefined) this.#note(serverMessage('nodeEvent.joined', { node: about(member) }));
      if ((known?.shards.length ?? 0) === 0 && member.shards.length > 0)
        this.#note(serverMessage('nodeEvent.serving', { node: about(member), shards: member.shards.length }));
    }
  }

  #note({ message, messageId, messageParameters = [] }: ServerMessage): void {
    this.latest.unshift({ at: this.#clock.now(), text: message, messageId, messageParameters });
    this.latest.splice(keptMax);
  }
}

const about = (member: WatchedNode): string => `${nameOf(member)}${member.pid === undefined ? '' : ` (pid ${member.pid})`}`;

function describeDeparture(member: WatchedNode, isUnresponsive: boolean): ServerMessage {
  const [node, shards] = [about(member), member.shards.length];
  if (shards === 0) return serverMessage(isUnresponsive ? 'nodeEvent.unresponsive' : 'nodeEvent.stopped', { node });
  return serverMessage(isUnresponsive ? 'nodeEvent.unresponsiveWithShards' : 'nodeEvent.stoppedWithShards', { node, shards });
}
