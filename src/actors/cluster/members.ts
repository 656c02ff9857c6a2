import type { RunId } from '../../events/ids.ts';
import type { Deadline } from '../deadline.ts';
import type { Generations, Heartbeat } from './heartbeat.ts';

/** A node that commands can be sent to. */
export interface Peer {
  readonly id: string;
  /** The offsets of the peer's clocks from this node's monotonic clock. They are too low by the network delay of its last heartbeat. */
  readonly clockOffset: Deadline;
}

/** This node's view of a cluster member, for display. */
export interface Member extends Omit<Heartbeat, 'seq' | 'clocks'> {
  /** Milliseconds since the epoch, by the clock of this node. */
  readonly lastSeenAt: number;
  /** The shards that the member owns, according to this node. */
  readonly shards: readonly number[];
}

export interface Membership {
  readonly nodeId: string;
  /** Returns all live nodes, starting with this one. */
  members(): readonly Member[];
  /** Returns the owner of a shard, or undefined if no known node accepts commands. */
  ownerOf(shard: number): Peer | undefined;
  /** Returns whether this node should currently serve the shard. */
  owns(shard: number): boolean;
  /** Returns whether this node is partitioned, which it infers from not receiving its own heartbeats. */
  isPartitioned(): boolean;
  /** Returns whether a node is alive and reports that it is receiving messages. */
  isReachable(nodeId: string): boolean;
  /**
   * Returns another node's last reported disconnect count. When it increases, earlier requests to that node will get no reply.
   * It is always 0 for this node, whose transport fails its own pending requests on a disconnect.
   */
  disconnectCount(nodeId: string): number;
  /**
   * Returns the newest versions that every node supports, or those of `oldestSupported` while this node's view may be incomplete.
   */
  supportedVersions(): Generations;
  /** Registers a listener for changes in membership or shard ownership. Returns a function that unregisters it. */
  onChange(listener: () => void): () => void;
  /** Aborts at the next change. */
  nextChange(): AbortSignal;
  /** Resolves once there has been enough time to receive a heartbeat from every live node. */
  settled(): Promise<void>;
  /** Starts accepting commands for this node's shards. */
  serve(): void;
  /** Sets the run that this node belongs to, or null for none, and broadcasts it immediately. */
  setRun(run: RunId | null): void;
  /** Announces that this node no longer accepts commands. */
  leave(): void;
  /** Sends a final heartbeat and leaves the cluster. */
  stop(): Promise<void>;
}

/** The part of `Membership` that is needed to send commands. */
export type MembersView = Pick<
  Membership,
  'members' | 'ownerOf' | 'isPartitioned' | 'isReachable' | 'disconnectCount' | 'supportedVersions' | 'onChange' | 'nextChange'
>;

/** Returns a test of whether every node can read events of a generation, which follows the cluster as nodes are upgraded. */
export function understoodBy(membership: Pick<Membership, 'supportedVersions'>): (generation: number) => boolean {
  return (generation) => generation <= membership.supportedVersions().events;
}

export interface Load {
  readonly activeActors: number;
  /** The total since the node started. */
  readonly commandsCompleted: number;
}
