import { waitForLogTail } from '../read-your-writes.ts';
import type { UnrecordedRowServices, UnrecordedRows } from './unrecorded-rows.ts';

/** Records the rows of one key ahead of the background task. Afterwards the key has no unrecorded rows, and the read model has their events. */
export async function recordKeyNow<Services extends UnrecordedRowServices>(
  services: Services,
  kind: UnrecordedRows<Services>,
  key: string,
): Promise<void> {
  const text = `select from (${kind.selectKeys}) unrecorded where key = $1 limit 1`;
  if ((await services.database.query({ text, values: [key] })).length > 0) await recordKeys(services, kind, [key]);
}

/**
 * Moves the rows of some keys into the log.
 * @throws the first failure, after recording the other keys. The rows of a failed key remain.
 */
export async function recordKeys<Services extends UnrecordedRowServices>(
  services: Services,
  { record, clear }: UnrecordedRows<Services>,
  keys: readonly string[],
): Promise<void> {
  // `record` may consult the read model.
  await waitForLogTail(services);
  const outcomes = await Promise.allSettled(keys.map((key) => record(services, key)));
  // Queries depend on the rows until the read model has the events.
  await waitForLogTail(services);
  await services.database.query({ text: clear, values: [keys.filter((_, index) => outcomes[index]!.status === 'fulfilled')] });
  const failure = outcomes.find((outcome) => outcome.status === 'rejected');
  if (failure) throw failure.reason;
}
