import { UsageError } from '../../config/usage-error.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { userIdOf, userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import type { AnyEvent, Objectionable } from '../../network/model/declarations/undo-rule.ts';
import { parseChannelId } from '../../network/model/values/channel.ts';
import type { Handle } from '../../platform/handle.ts';
import { isImported } from './imports.ts';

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

/** `names` are the values of `--undo-restrictions`. */
export function parseObjection(names: 'all' | readonly string[], namespace: string): Objection {
  if (names === 'all') return names;
  const parse = (name: string) => (name.startsWith('by:') ? (`by:${streamOf(name, namespace)}` as const) : streamOf(name, namespace));
  return new Set(names.map((name) => (name === byImport ? name : parse(name))));
}

/** @throws {UsageError} if a name is probably misspelled. */
export function requireAccounts(names: 'all' | readonly string[], namespace: string, exists: (stream: StreamName) => boolean): void {
  const unknown = names !== 'all' && names.find((name) => name !== byImport && !exists(streamOf(name, namespace)));
  if (unknown) throw new UsageError(`--undo-restrictions: no user or channel "${unknown}" exists at that point`);
}

function streamOf(name: string, namespace: string): StreamName {
  const account = name.replace(/^(?:by:)?@?/, '');
  return userStreamOf(parseChannelId(account) ?? userIdOf(account.toLowerCase() as Handle, namespace));
}
