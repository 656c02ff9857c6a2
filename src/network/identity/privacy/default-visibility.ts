import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { GatewayContext, GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import { live } from '../../model/live-schema.ts';
import { toResult } from '../../model/result.ts';
import type { Result } from '../../model/result.ts';
import { privacyEvents, visibilitiesByReach } from './events.ts';
import type { DefaultVisibility, VisibilityChoice } from './events.ts';

// A user's default post visibility is an event, and also a row of `app_notes`. Earlier versions know only the row, and it stays valid while the read
// model is behind or being rebuilt. If the two disagree, the narrower audience applies.

const migrateIntervalMs = 60_000;
const retryMs = 1_000;
const rowsPerRound = 200;

const noteNames = { unlocked: 'privacy', locked: 'privacy when locked' };

/** The rows of `app_notes`, with the columns of `default_visibilities`. */
const notes = `select user_id, name = '${noteNames.locked}' as while_locked,
    case when value #>> '{}' in ('public', 'unlisted') then value #>> '{}' else 'followers' end as visibility
  from starling.app_notes where kind = 'posting' and name in ('${noteNames.unlocked}', '${noteNames.locked}')`;

const recordedChoice = `select visibility from ${live}.default_visibilities where user_id = $1 and while_locked = $2`;

const isUpgraded = ({ cluster }: GatewayServices): boolean =>
  cluster.understands?.(privacyEvents.DefaultVisibilityChosen.generation) ?? false;

/** The visibility to use when an app does not specify one. `isLocked` means that the viewer's account is private. */
export async function readDefaultVisibility(context: GatewayContext, isLocked: boolean): Promise<DefaultVisibility> {
  const rows = await context.services.database.query<{ visibility: DefaultVisibility }>({
    name: 'default-visibility',
    text: `${recordedChoice} union all select visibility from (${notes}) notes where user_id = $1 and while_locked = $2`,
    values: [viewerOf(context), isLocked],
  });
  return visibilitiesByReach.find((each) => rows.some(({ visibility }) => visibility === each)) ?? (isLocked ? 'followers' : 'public');
}

export async function chooseDefaultVisibility(context: GatewayContext, { visibility, whileLocked }: VisibilityChoice): Promise<Result> {
  const { services } = context;
  const userId = viewerOf(context);
  // Write the row first. Otherwise the migration could mistake an older, narrower row for the latest choice.
  await services.database.query({
    text: `insert into starling.app_notes values ($1, 'posting', $2, $3) on conflict (user_id, kind, name) do update set value = $3`,
    values: [
      userId,
      whileLocked ? noteNames.locked : noteNames.unlocked,
      JSON.stringify(visibility === 'followers' ? 'private' : visibility),
    ],
  });
  // A node that has just started cannot tell yet whether the upgrade is complete, but an earlier event proves it.
  const canRecord =
    isUpgraded(services) || (await services.database.query({ text: recordedChoice, values: [userId, whileLocked] })).length > 0;
  if (!canRecord) return { ok: true };
  return toResult(await sendCommand(context, { type: 'ChooseDefaultVisibility', visibility, whileLocked }, null), 'commandId');
}

/** Records the choices that exist only as rows, as soon as every node can read the event. Returns a function that stops it. */
export function startVisibilityMigration(services: GatewayServices): () => Promise<void> {
  const failure = 'could not migrate default post visibilities to the event log; retrying every minute';
  return repeat(services, { firstMs: 0, intervalMs: migrateIntervalMs, failure }, (signal) => migrateRows(services, signal));
}

/** Returns the delay until the next round, in milliseconds. */
async function migrateRows(services: GatewayServices, signal: AbortSignal): Promise<number> {
  const { database, commands, caughtUp } = services;
  if (!isUpgraded(services)) return retryMs;
  const end = await services.logTail();
  if (end && !(await caughtUp.waitFor(['network'], end, retryMs, true))) return retryMs;
  const rows = await database.query<VisibilityChoice & { userId: UserId }>({
    text: `select notes.user_id as "userId", while_locked as "whileLocked", notes.visibility
      from (${notes}) notes left join ${live}.default_visibilities recorded using (user_id, while_locked)
      where coalesce(array_position($1::text[], notes.visibility) < array_position($1::text[], recorded.visibility), true)
        and exists (select from ${live}.users where id = notes.user_id)
        and not exists (select from ${live}.absences where absences.user_id = notes.user_id and state <> 'suspended')
      limit ${rowsPerRound}`,
    values: [visibilitiesByReach],
  });
  for (const { userId, ...choice } of rows) {
    if (signal.aborted) break;
    // Suspended accounts accept commands only from operators.
    await commands.send(userId, { type: 'ChooseDefaultVisibility', ...choice, byOperator: true });
  }
  return rows.length > 0 ? retryMs : migrateIntervalMs;
}
