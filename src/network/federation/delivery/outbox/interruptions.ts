import type { EventLog } from '../../../../events/event-log.ts';
import { unpackCommitNumber } from '../../../../events/position.ts';
import { membersOnlyStream } from '../../../instance/members-only/events.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { domainRulesStream } from '../../stores/domains/events.ts';
import { DomainRules, type RuleEvent } from '../../stores/domains/rules.ts';
import type { Queued } from './enqueue.ts';

// An Update contains its post, and a server that lacks the post stores it as new. Catching up must therefore leave out the posts that were written
// during the interruption. Any older post may have been delivered or fetched.

type Pause = readonly [firstCommit: number, lastCommit: number];

/** Prepares activities that were not sent when their events happened. They go to nobody new, such as a user whom an edit mentions. */
export async function limitToCopies(services: NetworkServices, late: readonly Queued[]): Promise<Queued[]> {
  const pauses = late.some(({ postId }) => postId) ? await readPauses(services) : [];
  const text = `select place from ${live}.posts where id = $1`;
  const kept: Queued[] = [];
  for (const each of late) {
    const [post] = each.postId ? await services.database.query<{ place: string }>({ name: 'post-place', text, values: [each.postId] }) : [];
    if (post === undefined) kept.push(each);
    else if (firstOpenCommit(pauses, unpackCommitNumber(post.place)) <= unpackCommitNumber(String(each.place)))
      kept.push(each.broadcast ? { ...each, to: [] } : each);
  }
  return kept;
}

function firstOpenCommit(pauses: readonly Pause[], since: number): number {
  return pauses.reduce((commit, [first, last]) => (first <= commit && commit <= last ? last + 1 : commit), since);
}

/** The periods in which the site was members-only, and the latest one in which federation was off, oldest first. */
async function readPauses({ database, logId, systemStreams }: NetworkServices): Promise<Pause[]> {
  const off = await database.query<{ first: number; last: number }>({
    text: 'select quiet_from::float8 as first, quiet_until::float8 as last from starling.federation_checkpoints where log_id = $1',
    values: [logId],
  });
  const pauses = off.map(({ first, last }): Pause => [first, last]);
  let first: number | undefined;
  for await (const commits of systemStreams.log.read(membersOnlyStream))
    for (const { commit, events } of commits) {
      if (first !== undefined) pauses.push([first, commit - 1]);
      first = events.at(-1)!.type === 'MembersOnlyDisabled' ? undefined : commit;
    }
  if (first !== undefined) pauses.push([first, Infinity]);
  return pauses.sort(([one], [other]) => one - other);
}

/** The commit since which the domain rules have excluded a host. */
export async function findSuspensionStart(log: Pick<EventLog, 'read'>, host: string): Promise<number | undefined> {
  const rules = new DomainRules(false);
  let start: number | undefined;
  for await (const commits of log.read(domainRulesStream))
    for (const { commit, events } of commits) {
      for (const event of events) if (event.type !== 'EventErased') rules.apply(event as RuleEvent);
      start = rules.allows(host) ? undefined : (start ?? commit);
    }
  return start;
}
