import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import { lastPositionOf, packEventPosition, toNumericId } from '../../events/position.ts';
import { Cursors, parseCursor } from '../../network/reporting/event-feed/cursor.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { SavedRow } from '../backup/saved-tables.ts';
import type { Survey } from './survey.ts';

// State tables have no history, so their rows are from after the recovery point. They matter because the recovered log will reuse the later
// positions, and because someone else can register a later handle, which gives them the same user id.

type Row = Readonly<Record<string, unknown>>;

interface Point extends Survey {
  /** The last kept event as a packed position, as a Mastodon id and as a feed cursor. */
  readonly place: number;
  readonly numericId: string;
  readonly cursor: string;
}

/** Returns whether to keep the row, or a row that replaces it. */
type Rule = (row: Row, point: Point) => boolean | Row;

const keep: Rule = () => true;

/** Tables without a rule are left empty, as after a restore. Rows also need their owner and their parent row. */
export const rewindRules: Readonly<Record<string, Rule>> = {
  'starling.sessions': (row, { time, place, omitted }) =>
    isBy(row['created_at'], time) && Number(row['place'] ?? 0) <= place && !omitted.loggedOut.has(userStreamOf(row['user_id'] as UserId)),
  // The registration mode of earlier versions. An event in the log overrides it.
  'starling.log_in_attempts': (row) => row['window_start'] === Number.MAX_SAFE_INTEGER,
  // A row with a revision is a change that was still in progress.
  'starling.addresses': (row, { time }) => (row['revision'] ? time === Infinity : isBy(row['trusted_since'], time)),
  // The mark may concern a later address. The next rejection restores it.
  'starling.refused_addresses': () => false,
  'starling.invitations': createdBy('created_at'),
  'starling.applications': (row, { time }) => isBy(row['created_at'], time) && row['state'] !== 'approved',
  // Anyone can register an app and get a token for it, so these grant nothing. The event that recorded an app may be omitted.
  'starling.apps': (row) => ({ ...row, recorded: null }),
  'starling.app_tokens': keep,
  'starling.app_notes': (row, { numericId }) =>
    !['marker', 'dismissed'].includes(row['kind'] as string) ||
    (JSON.stringify(row).match(/\b\d{18}\b/g) ?? []).every((id) => id <= numericId),

  'starling.read_marks': clampPositions('place'),
  'starling.standing_marks': clampPositions('place'),
  'starling.conversation_marks': clampPositions('read', 'shown', 'archived'),
  // Gateways recreate the row of an image that was being deleted, if its files still exist.
  'starling.uploads': (row, { images }) => images.has(row['id'] as string) && row['state'] !== 'going',
  'starling.rate_limit_upgrade': (row) => !row['in_log'],

  // A later activity is not in the recovered log, so it must not count as a duplicate if it arrives again.
  'starling.federation_ledger': createdBy('received_at'),
  // Other servers keep their copies, whatever this one forgets.
  'starling.federation_reach': keep,
  'starling.federation_quote_approvals': keep,
  'starling.push_keys': keep,
  'starling.push_subscriptions': keep,
  // The other columns get their defaults, which ends the lease and starts a new epoch.
  'starling.webhook': (row, { lastKept, cursor }) => ({
    cursor: parseCursor(row['cursor'] as string).commit > lastKept.commit ? cursor : row['cursor'],
  }),

  'trackers.sources': (row, point) => row['type'] !== 'STARLING' || clampPositions('cursor')(row, point),
  // The worker recreates a missing row from the log, but never restarts a stopped tracker.
  'trackers.trackers': (row, { time, omitted }) => isBy(row['launched_at'], time) && !omitted.trackers.has(row['id'] as string),
  'trackers.messages': createdBy('kept_at'),
};

/** Expects each table after its parent. */
export async function* rewindRows(rows: AsyncIterable<SavedRow>, survey: Survey, log: EventLog): AsyncIterable<SavedRow> {
  const position = lastPositionOf(log.id, survey.lastKept);
  const { commit, index } = position;
  const cursor = new Cursors(log).format({ commit: survey.lastKept, index });
  const point: Point = { ...survey, place: packEventPosition(commit, index), numericId: toNumericId(position), cursor };
  const keptParents = new Map(stateTables.map(({ name }) => [name, new Set<unknown>()]));

  for await (const saved of rows) {
    const table = stateTables.find(({ name }) => name === saved.table);
    if (table === undefined) continue;
    const { name, onAccountDeletion, parent } = table;
    const row = JSON.parse(saved.json) as Row;
    const owner = typeof onAccountDeletion === 'object' ? onAccountDeletion.deleteBy : table.owner;
    if (owner && !survey.accounts.has(userStreamOf(row[owner] as UserId))) continue;
    if (parent && !keptParents.get(name)!.has(row[parent.by])) continue;
    const result = rewindRules[name]?.(row, point) ?? false;
    if (result === false) continue;
    for (const child of stateTables) if (child.parent?.table === name) keptParents.get(child.name)!.add(row[child.parent.key]);
    yield result === true ? saved : { table: name, json: JSON.stringify(result) };
  }
}

/** Accepts milliseconds or a timestamp. Rows of earlier releases may have neither. */
function isBy(value: unknown, time: number): boolean {
  return new Date((value ?? 0) as string | number).getTime() <= time;
}

function createdBy(column: string): Rule {
  return (row, { time }) => isBy(row[column], time);
}

/** A marker beyond the point would mark future notifications and messages as read. */
function clampPositions(...columns: string[]): Rule {
  return (row, { place }) => ({
    ...row,
    ...Object.fromEntries(columns.filter((name) => Number(row[name]) > place).map((name) => [name, place])),
  });
}
