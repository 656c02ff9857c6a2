import type { RecordedCommit } from '../../../events/event-log.ts';
import { rewindsStream } from '../../../events/ids.ts';
import { unpackCommitNumber } from '../../../events/position.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { scan, type Commits } from '../commits.ts';
import type { ReadModels } from '../read-models.ts';

export interface LostTypes {
  /** The number of lost events by type. */
  readonly counts: ReadonlyMap<string, number>;
  /** Whether the counts include the events of this commit. */
  covers(commit: number): boolean;
}

const unknown: LostTypes = { counts: new Map(), covers: () => false };

export function findLostTypes(commits: Commits, readModels: ReadModels | undefined, operation: OperationContext): Promise<LostTypes> {
  return countLostTypes(readModels, (last, visit) => scan(last, 'counting events', operation, (number) => visit(commits.at(number))));
}

/** Visits the surviving commits up to `last`. */
type Walk = (last: number, visit: (commit: RecordedCommit | undefined) => void) => Promise<void>;

/** The statistics have counted every event by type, so whatever they have in excess of the log was in the missing commits. */
export async function countLostTypes(readModels: ReadModels | undefined, walk: Walk): Promise<LostTypes> {
  if (readModels === undefined || readModels.statistics.last === 0) return unknown;
  const { schema, last } = readModels.statistics;
  const [run] = await readModels.database.query<{ place: string }>({ text: `select place from ${schema}.runs order by place limit 1` });
  if (run === undefined) return unknown;
  const first = unpackCommitNumber(run.place);
  const totals = await readModels.database.query<{ type: string; amount: number }>({
    text: `select type, sum(amount)::float8 as amount from ${schema}.types group by type order by type`,
  });
  const counts = new Map(totals.map(({ type, amount }) => [type, amount]));
  await walk(last, (commit) => {
    if (commit === undefined || commit.commit < first || commit.stream === rewindsStream) return;
    for (const event of commit.events) {
      const type = event.type === 'EventErased' ? event.erasedType : event.type;
      if (type !== 'RunStarted' && type !== 'RunEnded') counts.set(type, (counts.get(type) ?? 0) - 1);
    }
  });
  if ([...counts.values()].some((count) => count < 0)) return unknown;
  return { counts: new Map([...counts].filter(([, count]) => count > 0)), covers: (commit) => commit >= first && commit <= last };
}
