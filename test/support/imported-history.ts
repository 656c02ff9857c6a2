import { expect } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { importedPostId } from '../../src/import/authors.ts';
import { userIdOf } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import type { ImportPost } from '../../src/network/content/posts/commands.ts';
import type { WholeSystem } from './whole-system.ts';

/** Sends the commands that the import of a user's personal archive sends. */
export function importerFor(system: WholeSystem, handle: string) {
  const authorId = userIdOf(handle as AccountKey, system.node.log.namespace);
  async function send(command: Command): Promise<void> {
    expect((await system.node.commands.send(authorId, command)).reply).toMatchObject({ outcome: 'accepted' });
    await system.caughtUp();
  }
  async function post(text: string, written: string | number, more: Partial<ImportPost> = {}) {
    const postId = importedPostId(handle, Buffer.from(text), new Date(written).getTime());
    await send({ type: 'ImportPost', postId, text, history: {}, ...more });
    return { postId, authorId };
  }
  return { send, post };
}
