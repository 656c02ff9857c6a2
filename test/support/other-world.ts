import type { Node } from '../../src/node/node.ts';
import type { RecordedCommit } from '../../src/events/event-log.ts';
import { freshData } from './fresh-data.ts';
import { openCopyTarget } from '../../src/operations/log-copy/log-address.ts';

// Compares the responses of a site with those of a copy that has a different history.

/** Requests whose responses depend on the process, or on rows that are not built from the log. */
export const processSpecific =
  /^(cluster|machineRoom|statistics|sessions|tracker|webPushKey|node.*on Run|\/metrics|\/readyz|\/rest\/(track|health|statistics)|\/api\/v.\/(instance$|apps))/;

/** Removes the values that do not come from the log: the Web Push key, the request time and the number of active users. */
export const comparable = (text: string) => text.replaceAll(/"(public_key|updated_at|active_month|activeMonth)":[^,}]*/g, '');

/** Returns a data directory whose log has the identity of the node's, and these commits. */
export async function copyWith({ log, clock, random, logger }: Node, commits: readonly RecordedCommit[]): Promise<string> {
  const data = await freshData('other-world');
  const copy = await openCopyTarget({ engine: 'lmdb', directory: data }, log, { clock, random, logger });
  await copy.begin();
  await copy.append(commits);
  await copy.finish();
  await copy.close();
  return data;
}
