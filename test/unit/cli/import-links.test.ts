import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import type { Command } from '../../../src/actors/decider.ts';
import { importNetwork } from '../../../src/import/import-network.ts';
import { parseAccountKey, userIdOf, type UserId } from '../../../src/events/ids.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { tempDir } from '../../support/temp-dir.ts';

const namespace = '2b5e0d3c-7f5a-4d55-9f0e-6a3f3a4b0c11';
const nameOf = new Map(['ada', 'ben', 'cat', 'dan'].map((handle) => [userIdOf(parseAccountKey(handle)!, namespace), handle]));

/** Imports the files, and describes the post and reaction commands in the order in which they completed. */
async function importedActions(posts: string, reactions?: string): Promise<string[]> {
  const folder = await tempDir('import');
  const files = { follows: join(folder, 'follows.csv'), posts: join(folder, 'posts.csv'), reactions: join(folder, 'reactions.csv') };
  await writeFile(files.follows, 'ada,ben\nben,ada\n');
  await writeFile(files.posts, posts);
  if (reactions !== undefined) await writeFile(files.reactions, reactions);
  const texts = new Map<string, string>();
  const done: string[] = [];
  const record = (user: UserId, command: Command) => {
    const handle = nameOf.get(user);
    if (command.type === 'CreatePost') {
      texts.set(command.postId, command.text);
      const { inReplyTo } = command;
      done.push(
        inReplyTo ? `${handle} replies to "${texts.get(inReplyTo.postId)}" of ${nameOf.get(inReplyTo.authorId!)}` : `${handle} posts`,
      );
    }
    if (command.type === 'LikePost' || command.type === 'Repost')
      done.push(`${handle}: ${command.type} "${texts.get(command.postId)}" of ${nameOf.get(command.authorId)}`);
  };
  const commands: CommandClient = {
    send: () => Promise.reject(new Error('an import should only use sendAll')),
    async sendAll(user, all) {
      // Earlier posts take longer, so a reply that does not wait for its parent would complete first.
      for (let turns = 20 - 4 * done.length; turns > 0; turns -= 1) await nextTurn();
      for (const { command } of all) record(user, command);
      return all.map(() => ({ outcome: 'accepted', repeated: false }) as never);
    },
  };
  await importNetwork(
    { ...files, reactions: reactions === undefined ? undefined : files.reactions, passwordHash: '!', seed: 1, inFlight: 8 },
    { commands, namespace, clock: systemClock, signal: new AbortController().signal, report: () => undefined },
  );
  return done;
}

const thread = ['7,ada,one,', '8,ben,two,7', '9,ada,three,8.0', '10,ben,to nobody,99'];

describe('posts with ids', () => {
  it.each([
    'id,author,text,in_reply_to',
    'tweet_id,user,text,in_reply_to_status_id',
    'id_str,screen_name,full_text,in_reply_to_status_id_str',
    'id,handle,content,inReplyToId',
    'Post ID,Author,Text,Parent ID',
  ])('are imported as replies with the header %s', async (header) => {
    expect(await importedActions([header, ...thread].join('\n'))).toEqual([
      'ada posts',
      'ben replies to "one" of ada',
      'ada replies to "two" of ben',
      'ben posts',
    ]);
  });

  it('are imported in reverse if the file is ordered newest first', async () => {
    const posts = ['id,author,text,in_reply_to', '100,ada,three,9', '9,ben,two,7', '7,ada,one,'].join('\n');
    expect(await importedActions(posts)).toEqual(['ada posts', 'ben replies to "one" of ada', 'ada replies to "two" of ben']);
  });

  it('are imported as reposts if the file has a retweet column', async () => {
    const posts = 'id,user,text,retweeted_status_id\n7,ada,one,\n8,ben,RT @ada: one,7\n9,ben,RT @nobody: hm,99\n';
    // A like of a repost applies to the original post.
    expect(await importedActions(posts, 'user,tweet_id\ncat,8\n')).toEqual([
      'ada posts',
      'ben: Repost "one" of ada',
      'ben posts',
      'cat: LikePost "one" of ada',
    ]);
  });

  it.each([
    [
      'a reply precedes its parent',
      'id,author,text,in_reply_to\n8,ben,two,7\n7,ada,one,\n9,ada,last,\n',
      /post 7 appears after .* oldest first/,
    ],
    [
      'a spreadsheet has rounded the ids',
      'id,author,text,in_reply_to\n1.23457E+17,ada,one,\n',
      /posts.csv:2: a spreadsheet has rounded this number/,
    ],
  ])('are rejected if %s', async (_, posts, message) => {
    await expect(importedActions(posts)).rejects.toThrow(message);
  });
});

describe('a file of likes and reposts', () => {
  const posts = 'id,author,text\n7,ada,one\n8,ben,two\n';

  it.each([
    ['user,post\ncat,7\nada,8\n', ['cat: LikePost "one" of ada', 'ada: LikePost "two" of ben']],
    ['type;tweet_id;username\nfavorite;7;@Cat\nretweet;8;dan\n\n', ['cat: LikePost "one" of ada', 'dan: Repost "two" of ben']],
    ['user,post,type\ncat,7,like\ndan,99,like\n', ['cat: LikePost "one" of ada']],
  ])('%s', async (reactions, expected) => {
    expect((await importedActions(posts, reactions)).slice(2).toSorted()).toEqual(expected.toSorted());
  });

  it.each([
    ['cat,7\n', /cannot find the user and post columns: add a header/],
    ['user,post,type\ncat,7,hate\n', /reactions.csv:2: "hate" is neither "like" nor "repost"/],
    ['user,post\ncat,\n', /reactions.csv:2: expected a post id, but the cell is empty/],
    ['user,post\ncat,99\n', /does not match any post in the posts file/],
  ])('is rejected: %s', async (reactions, message) => {
    await expect(importedActions(posts, reactions)).rejects.toThrow(message);
  });

  it('needs posts with ids', async () => {
    await expect(importedActions('author,text\nada,one\n', 'user,post\ncat,7\n')).rejects.toThrow(
      /requires a posts file with an "id" column/,
    );
  });
});
