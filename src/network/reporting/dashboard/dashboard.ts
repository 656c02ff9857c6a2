import type { Member } from '../../../actors/cluster/members.ts';
import type { Clock } from '../../../platform/clock.ts';
import { Activities } from './activities.ts';
import { NodeEvents } from './node-events.ts';
import { PostTraces } from './post-traces.ts';

/** What a gateway remembers for people who want to see the system at work. */
export class Dashboard {
  readonly activities: Activities;
  readonly happenings: NodeEvents;
  readonly posts = new PostTraces();

  constructor({ clock, cluster }: { readonly clock: Clock; readonly cluster: { nodes(): readonly Member[] } }) {
    this.activities = new Activities(clock);
    this.happenings = new NodeEvents(clock, () => cluster.nodes());
  }
}
