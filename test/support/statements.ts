import pg from 'pg';
import { vi } from 'vitest';
import type { WholeSystem } from './whole-system.ts';

/** These run at least once a second, so on a slow machine they could fall into every round. */
const frequentTimers =
  /^(session-beat|renew lease|find-checkpoint|update trackers\.sources|read starling\.\w+_checkpoints|has-push-subscriptions)/;

/** The names of the statements that this process sends, or else their texts, without the versions of schemas and lists of columns. */
export async function recordStatements(system: WholeSystem, action: () => Promise<unknown>): Promise<string[]> {
  await system.caughtUp();
  const connection = pg.Connection.prototype;
  const [bind, parse, query] = [vi.spyOn(connection, 'bind'), vi.spyOn(connection, 'parse'), vi.spyOn(connection, 'query')];
  try {
    await action();
    await system.caughtUp();
    return [
      ...bind.mock.calls.flatMap(([bound]) => bound?.statement || []),
      ...parse.mock.calls.flatMap(([{ name, text }]) => (name ? [] : text)),
      ...query.mock.calls.map(([text]) => text),
    ]
      .map((name) => name.replace(/^([a-z]+)\d+ /, '$1 ').replace(/^(\w+ add \w+) \w+$/, '$1'))
      .filter((name) => !frequentTimers.test(name));
  } finally {
    vi.restoreAllMocks();
  }
}

/**
 * Runs the action several times, and returns the statements that every round has sent, sorted. That leaves out those of background jobs,
 * and those that fill a cache for the later rounds.
 */
export async function statementsOfEveryRound(
  system: WholeSystem,
  action: (round: number) => Promise<unknown>,
  rounds = 5,
): Promise<string[]> {
  let common: string[] | undefined;
  for (let round = 0; round < rounds; round += 1) {
    const sent = await recordStatements(system, () => action(round));
    common = common?.filter((name) => sent.includes(name) && sent.splice(sent.indexOf(name), 1)) ?? sent;
  }
  return common!.toSorted();
}
