import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { readNotificationPage } from '../../../support/product.ts';
import { ensureUser, gqlAs, serverKey } from '../../../support/server-api.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

const mention = (url: string, text: string) =>
  gqlAs(url, 'ben', `mutation { createPost(input: { text: "@ada ${text}" }) { post { id } } }`);

test('after a restore, a cursor continues with the first new notification, and a token keeps its scopes', async () => {
  const folder = await tempDir('notifications');
  const [file, data] = [join(folder, 'backup'), join(folder, 'restored')];
  const before = await startWholeSystem({ serverKeys: serverKey });
  let [url] = before.urls;
  for (const handle of ['ada', 'ben']) await ensureUser(url, handle, { handle });
  const { createUserToken } = await gql(
    url,
    'mutation { createUserToken(input: { externalId: "ada", scopes: [REACTIONS] }) { token } }',
    {},
    serverKey,
  );
  await mention(url, 'kept');
  await before.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
  for (const text of ['lost', 'lost too', 'and lost']) await mention(url, text);
  const { notifications: sent } = await readNotificationPage(url, '');
  await before.stop();
  expect(sent).toHaveLength(4);

  expect(await runCommand(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
  const after = await startWholeSystem({ data, serverKeys: serverKey });
  onTestFinished(() => after.stop());
  [url] = after.urls;
  await after.caughtUp();
  const posts: string[] = [];
  // The log first ends before the last cursor, and then grows beyond it.
  for (let count = 0; count < 5; count++) {
    posts.push((await mention(url, 'new')).data.createPost.post.id);
    for (const { id } of sent)
      expect((await readNotificationPage(url, `after=${id}`)).notifications.map(({ postId }) => postId)).toEqual(posts);
  }

  const ada = userClient(url, 'ada', createUserToken.token);
  expect(await ada.act('like', `id: "${posts[0]}"`)).toBeUndefined();
  await expect(ada.post('Hello')).rejects.toThrow('lacks the scope POSTS');
});
