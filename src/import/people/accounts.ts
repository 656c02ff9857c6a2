import { hash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { type CommandId, userStreamOf } from '../../events/ids.ts';
import type { Handle } from '../../platform/handle.ts';
import { createCommandIds, isImportCommandId } from '../authors.ts';
import type { ImportFiles } from '../check-files.ts';
import type { NamedContext } from './names.ts';
import { commandRequest } from '../sending/send-commands.ts';
import { type FileUser, handleOf } from '../users.ts';
import { type PersonOrigin, tableOrigin } from './origin.ts';
import { isClaimEvent } from '../../network/identity/handles/from-log.ts';

// The same username here and in a file does not make the same person. An existing account matches a person only if it has their origin, or if
// the operator names it. An account from a table matches a table of other people too, but only until somebody uses it.
//
// The origin is in the id of the command that created the account. An erasure removes that id once the name or the password has changed, so
// an archive's origins get events too.

/** `named`: only the operator's word connects the account with the person. `namesake`: nothing does. */
export type Match = 'absent' | 'same' | 'named' | 'namesake' | 'deleted';

export interface Accounts {
  /** The id of the command that creates an account with this origin. */
  commandIdOf(handle: Handle, origin: PersonOrigin): CommandId;
  /** The command that records an origin, unless the account has it. */
  findRecording(handle: Handle, origin: PersonOrigin): Promise<CommandRequest | undefined>;
  match(handle: Handle, origins: readonly PersonOrigin[]): Promise<Match>;
  /** The account of the person with this address, if the operator has named it. It may have another handle than they had. */
  findNamed(origin: PersonOrigin): Promise<Handle | undefined>;
  /** Leaves out the users who have no account. */
  matchAll(users: readonly FileUser[], originsOf: (user: FileUser) => readonly PersonOrigin[]): Promise<Map<FileUser, Match>>;
}

const concurrentReads = 64;

export function createAccounts(context: NamedContext, { author, sameUsers = [] }: ImportFiles, tablesDigest: string): Accounts {
  const { log, namespace, signal, names } = context;
  const idOf = createCommandIds(namespace);
  const named = new Set([author ?? [], sameUsers === 'all' ? [] : sameUsers].flat().map(handleOf));
  // An address is personal data.
  const digestOf = (origin: PersonOrigin) => hash('sha256', `${namespace} ${origin}`, 'base64url');
  const isRecordOf = (event: DomainEvent, origin: PersonOrigin) => event.type === 'OriginRecorded' && event.digest === digestOf(origin);
  const read = (handle: Handle) => log?.read(userStreamOf(names.idOf(handle))) ?? [];
  const commandIdOf: Accounts['commandIdOf'] = (handle, origin) =>
    idOf('register', handle, ...(origin === tableOrigin ? [tableOrigin, tablesDigest] : [digestOf(origin).slice(0, 22)]));
  // Earlier releases recorded no origin.
  const isFromTable = (handle: Handle, id: CommandId | undefined) =>
    id === idOf('register', handle) || id?.startsWith(idOf('register', handle, tableOrigin, '')) === true;

  async function match(handle: Handle, origins: readonly PersonOrigin[]): Promise<Match> {
    const unproven = sameUsers === 'all' || named.has(handle) ? 'named' : 'namesake';
    let found: Match = 'absent';
    for await (const commits of read(handle)) {
      const ids = origins.map((origin) => commandIdOf(handle, origin));
      for (const { metadata, events } of commits) {
        if (isClaimEvent(events[0].type)) continue;
        if (metadata && ids.includes(metadata.commandId)) return 'same';
        if (origins.some((origin) => isRecordOf(events[0], origin))) return 'same';
        if (events.some(({ type }) => type === 'AccountDeleted')) return 'deleted';
        if (events[0].type === 'UserRegistered')
          found = origins.includes(tableOrigin) && isFromTable(handle, metadata?.commandId) ? 'same' : unproven;
        else if (!metadata || !isImportCommandId(metadata.commandId)) found = unproven;
      }
    }
    return found;
  }

  return {
    commandIdOf,
    match: (handle, origins) => names.load([handle]).then(() => match(handle, origins)),
    async findRecording(handle, origin) {
      for await (const commits of read(handle)) if (commits.some(({ events }) => isRecordOf(events[0], origin))) return undefined;
      const digest = digestOf(origin);
      return commandRequest(idOf('origin', digest), { type: 'RecordOrigin', digest });
    },
    async findNamed(origin) {
      await names.load(named);
      for (const handle of named) if ((await match(handle, [origin])) === 'same') return handle;
      return undefined;
    },
    async matchAll(users, originsOf) {
      const matches = new Map<FileUser, Match>();
      await names.load(users);
      for (let done = 0; done < users.length; done += concurrentReads) {
        signal.throwIfAborted();
        context.report({ phase: 'checking the users', done, total: users.length, unit: 'rows' });
        const some = users.slice(done, done + concurrentReads);
        const found = await Promise.all(some.map((user) => match(handleOf(user), originsOf(user))));
        for (const [at, user] of some.entries()) if (found[at] !== 'absent') matches.set(user, found[at]!);
        // The embedded log needs no I/O, and the node may be serving requests.
        await nextTurn();
      }
      return matches;
    },
  };
}
