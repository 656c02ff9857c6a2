import type { DomainEvent } from '../../../../events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../events/ids.ts';
import { isRedacted } from '../../../../events/redaction.ts';
import { externalIdOf } from '../../../content/posts/details.ts';
import type { MigrationServices } from '../batch.ts';
import { isMigrated, isWrittenByRow } from '../command-ids.ts';
import { profileEvents } from '../commands/state.ts';
import type { Refusal } from '../outcome.ts';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import { generatedHandlePattern } from '../../../../platform/handle.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';

/** What has been done to a user or a channel in Starling, rather than by a migration. */
export interface OwnChanges {
  /** The fields of the profile that were given another value. A channel's description is its `bio`. */
  readonly fields: ReadonlySet<string>;
  /** The user has written something that the product does not have. */
  readonly hasWritten: boolean;
  /** `MigrationState.profileVersion`. */
  readonly version: number;
}

/** Reads the whole stream, because only a commit shows whether a change was part of the account's creation. Use it for a row that differs. */
export async function readOwnChanges({ evidenceLog }: MigrationServices, userId: UserId): Promise<OwnChanges> {
  const changes = { fields: new Set<string>(), hasWritten: false, version: 0 };
  const values = new Map<string, unknown>([
    ['bio', ''],
    ['data', null],
    ['bot', false],
  ]);
  for await (const commits of evidenceLog.read(userStreamOf(userId))) {
    for (const commit of commits) {
      const { events } = commit;
      const isOwn = !isWrittenByRow(commit) && !isRenamedByRow(commit) && !events.some(({ type }) => type === 'ExternalIdLinked');
      for (const event of events) {
        if (profileEvents.some((type) => type === event.type)) changes.version += 1;
        changes.hasWritten ||= event.type === 'MessageSent' || (event.type === 'PostCreated' && !externalIdOf(event.details));
        for (const [name, value] of Object.entries(valuesOf(event))) {
          // An erased value looks empty, but may have differed from the one before it and the one after it.
          const mayBeErased = isRedacted(commit) && (value === '' || value === null);
          // A form saves all its fields, including those that the user left alone.
          if (value === undefined || (value === values.get(name) && !mayBeErased)) continue;
          values.set(name, mayBeErased ? undefined : value);
          if (isOwn) changes.fields.add(name);
        }
      }
    }
  }
  return changes;
}

/** Also true for an account that has lost its handle to another, which nobody chose for it. An erasure removes the command id. */
function isRenamedByRow(commit: RecordedCommit): boolean {
  const [event] = commit.events;
  if (event.type !== 'HandleChanged') return false;
  return generatedHandle.test(event.handle) || (event.by === serverKeyModerator && (isMigrated(commit) || isRedacted(commit)));
}

const generatedHandle = new RegExp(`^${generatedHandlePattern}$`);

function valuesOf(event: DomainEvent): Readonly<Record<string, unknown>> {
  if (event.type === 'HandleChanged') return { handle: event.handle };
  if (event.type === 'UserRegistered') return { name: event.name };
  if (event.type === 'ProfileChanged') return { name: event.name, bio: event.bio, bot: event.bot, data: event.data };
  if (event.type === 'ChannelCreated' || event.type === 'ChannelRulesChanged') return { access: event.access, posting: event.posting };
  return event.type === 'AccountLocked' || event.type === 'AccountUnlocked' ? { locked: event.type === 'AccountLocked' } : {};
}

export function keptFields(fields: readonly string[]): Refusal | undefined {
  if (fields.length === 0) return undefined;
  return { code: 'changed-in-starling', message: `An update keeps what was changed in Starling: ${fields.join(', ')}.` };
}
