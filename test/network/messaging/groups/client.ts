import { EventEmitter, once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { vi } from 'vitest';
import { download } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import type { UserClient } from '../../../support/user-client.ts';
import type { WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

export const handlesOf = (users: readonly Pick<UserClient, 'handle'>[]): string[] => users.map(({ handle }) => handle).toSorted();

/** Returns the id of the conversation. */
export async function sendTo(sender: UserClient, to: readonly UserClient[], text: string, more: object = {}): Promise<string> {
  const document = 'mutation ($input: SendMessageInput!) { sendMessage(input: $input) { message { conversation { id } } } }';
  return (await sender.ask(document, { input: { to: handlesOf(to), text, ...more } })).sendMessage.message.conversation.id;
}

/** Each mutation returns its error code, if any. `more` is further input. */
export function groupClient(id: string) {
  const list = (users: readonly UserClient[]) => JSON.stringify(handlesOf(users));
  return {
    id,
    add: (user: UserClient, added: readonly UserClient[], more = '') =>
      user.act('addGroupMembers', `id: "${id}" handles: ${list(added)} ${more}`),
    rename: (user: UserClient, name: string) => user.act('renameGroup', `id: "${id}" name: ${JSON.stringify(name)}`),
    remove: (user: UserClient, { handle }: Pick<UserClient, 'handle'>, more = '') =>
      user.act('removeGroupMember', `id: "${id}" handle: "${handle}" ${more}`),
    leave: (user: UserClient, more = '') => user.act('leaveGroup', `id: "${id}" ${more}`),
    send: (user: UserClient, text: string, shown?: readonly UserClient[], more = '') =>
      user.act('sendMessage', `conversationId: "${id}" text: "${text}" shownMembers: ${shown ? list(shown) : null} ${more}`),
    run: async (user: UserClient, mutation: string, more = ''): Promise<string | undefined> =>
      (await user.ask(`mutation { it: ${mutation}(id: "${id}" ${more}) { userErrors { code } } }`)).it.userErrors[0]?.code,
  };
}

/** Starts a request, and holds its command between the gateway's checks and the actor. Returns a function that lets it finish. */
export async function hold<Result>({ node: { commands } }: WholeSystem, request: () => Promise<Result>): Promise<() => Promise<Result>> {
  const gate = new EventEmitter();
  const [arrived, released] = [once(gate, 'arrive'), once(gate, 'release')];
  const spy = vi.spyOn(commands, 'send').mockImplementation(async (...parts) => {
    gate.emit('arrive');
    await released;
    return commands.send(...parts);
  });
  const result = request();
  await Promise.race([arrived, result]).finally(() => spy.mockRestore());
  return () => {
    gate.emit('release');
    return result;
  };
}

/** Returns a function that reads a file of the user's export. */
export async function exportOf({ urls }: WholeSystem, { token }: UserClient): Promise<(name: string) => string> {
  const path = `${await tempDir('export')}/all.zip`;
  await writeFile(path, (await download(`${urls[0]}/export`, { headers: { authorization: `Bearer ${token}` } })).bytes);
  return (name) => readZip(path, name);
}
