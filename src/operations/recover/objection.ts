import { UsageError } from '../../config/usage-error.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import type { AnyEvent, Objectionable } from '../../network/model/declarations/undo-rule.ts';
import { parseChannelId } from '../../network/model/values/channel.ts';
import type { Handle } from '../../platform/handle.ts';
import { isImported } from './imports.ts';
import { readLoggedHolder } from '../../network/identity/handles/from-log.ts';

/** The author of a commit in someone else's stream: a member of staff, a channel's manager, an import or a migration. */
export type Author = StreamName | 'import';

/** Whose later restrictions and withdrawals the operator wants undone: those in a stream, or those by an author. */
export type Objection = 'all' | ReadonlySet<StreamName | `by:${Author}`>;

export function authorOf(commit: RecordedCommit): Author | undefined {
  if (isImported(commit)) return 'import';
  const by = commit.events.map((event) => (event as AnyEvent)['by']).find((id) => typeof id === 'string');
  return by === undefined ? undefined : userStreamOf(by as UserId);
}

export function imposerOf(rule: Objectionable, event: DomainEvent): StreamName | undefined {
  const channelId = rule.imposedBy?.(event as AnyEvent);
  return channelId && userStreamOf(channelId);
}

export function objectsTo(objection: Objection, commit: RecordedCommit, imposer = commit.stream): boolean {
  if (objection === 'all' || objection.has(commit.stream) || objection.has(imposer)) return true;
  const author = objection.size > 0 ? authorOf(commit) : undefined;
  return author !== undefined && objection.has(`by:${author}`);
}

const byImport = 'by:import';

/** The stream of each user or channel that `--undo-restrictions` names, by its value there. */
export type NamedStreams = ReadonlyMap<string, StreamName | undefined>;

/** A handle means the account that it leads to at the end of the log. */
export async function findNamedStreams(names: readonly string[], log: EventLog): Promise<NamedStreams> {
  const streams = new Map<string, StreamName | undefined>();
  for (const name of names.filter((each) => each !== byImport)) {
    const account = name.replace(/^(?:by:)?@?/, '');
    const id = parseChannelId(account) ?? (await readLoggedHolder(log, account.toLowerCase() as Handle))?.id;
    streams.set(name, id && userStreamOf(id));
  }
  return streams;
}

/** `names` are the values of `--undo-restrictions`. */
export function parseObjection(names: 'all' | readonly string[], streams: NamedStreams): Objection {
  if (names === 'all') return names;
  const parse = (name: string, stream = streams.get(name)) =>
    stream && name.startsWith('by:') ? (`by:${stream}` as const) : (stream ?? []);
  return new Set(names.flatMap((name) => (name === byImport ? name : parse(name))));
}

/** @throws {UsageError} if a name is probably misspelled. */
export function requireAccounts(streams: NamedStreams, exists: (stream: StreamName) => boolean): void {
  const [unknown] = [...streams].find(([, stream]) => stream === undefined || !exists(stream)) ?? [];
  if (unknown !== undefined) throw new UsageError(`--undo-restrictions: no user or channel "${unknown}" exists at that point`);
}
