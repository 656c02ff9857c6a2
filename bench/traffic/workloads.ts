import { measureSides, type Measurement } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';
import { fullMix, type Mix } from './requests.ts';
import type { SiteClient } from './site-client.ts';

/** The loads that `traffic` and `compare` measure, by their names in `--only`. Writes come last, because they change the data. */
export const workloads = {
  mix: { title: 'request of realistic traffic', mix: fullMix },
  home: { title: 'home page', mix: { home: 1 } },
  'first-home': { title: 'first home page of a visit', mix: { firstHome: 1 } },
  thread: { title: 'thread', mix: { thread: 1 } },
  notifications: { title: 'page of notifications', mix: { notifications: 1 } },
  like: { title: 'like', mix: { like: 1 } },
  post: { title: 'post or reply', mix: { post: fullMix.post, reply: fullMix.reply } },
  follow: { title: 'follow', mix: { follow: 1 } },
} satisfies Record<string, { title: string; mix: Mix }>;

export type Workload = keyof typeof workloads;
export const workloadNames = Object.keys(workloads) as readonly Workload[];

export type Pair<Each> = Readonly<Record<'baseline' | 'subject', Each>>;

/** Saturates two servers with one workload, in alternating rounds. */
export function measureWorkload(testbed: Testbed, name: Workload, { baseline, subject }: Pair<SiteClient>): Promise<Pair<Measurement>> {
  const { title, mix } = workloads[name];
  const { schedule, requestsMax, firstVisitsMax } = testbed.sizes.traffic.operations;
  testbed.progress(`CPU per ${title}`);
  const load = { requestsMax: name === 'first-home' ? firstVisitsMax : requestsMax };
  return measureSides(schedule, { baseline: baseline.side(mix, load), subject: subject.side(mix, load) });
}
