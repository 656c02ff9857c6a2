import type { Member } from '../../../actors/cluster/members.ts';
import type { Clock } from '../../../platform/clock.ts';
import { Activities } from './activities.ts';
import { NodeEvents } from './node-events.ts';
import { PostTraces } from './post-traces.ts';

/** A gateway's in-memory state for the operations dashboard. */
export class Dashboard {
  readonly activities: Activities;
  readonly nodeEvents: NodeEvents;
  readonly posts = new PostTraces();

  constructor({ clock, cluster }: { readonly clock: Clock; readonly cluster: { nodes(): readonly Member[] } }) {
    this.activities = new Activities(clock);
    this.nodeEvents = new NodeEvents(clock, () => cluster.nodes());
  }
}
