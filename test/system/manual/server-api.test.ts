import { expect, onTestFinished, test } from 'vitest';
import { codeBlocksOf, findExample, outputPattern, runShell } from '../../support/code-blocks.ts';
import { readPage } from '../../support/page-links.ts';
import { ensureUser, gqlAs, serverKey } from '../../support/server-api.ts';
import { startWholeSystem } from '../../support/whole-system.ts';

test('the examples of the server API return the documented responses', async () => {
  const system = await startWholeSystem({ serverKeys: serverKey });
  onTestFinished(() => system.stop());
  const env = { STARLING_SERVER_KEYS: serverKey, KEY: serverKey };
  for (const mutation of ['ensureUser', 'createPost', 'createUserToken']) {
    const { command, output } = findExample(readPage('docs/building/server-api.md'), mutation);
    expect(await runShell(command.replaceAll('localhost:8080', system.urls[0]), { env })).toMatch(outputPattern(output));
  }
});

test("the moderation examples suspend a product's user, who can then read the reason", async () => {
  const system = await startWholeSystem({ serverKeys: serverKey, backendOnly: 'true' });
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  await Promise.all([ensureUser(url, '42'), ensureUser(url, 'reporter')]);
  const { data } = await gqlAs(url, '42', 'mutation { createPost(input: { text: "Buy now" }) { post { id } } }');
  await gqlAs(url, 'reporter', `mutation { report(input: { postId: "${data.createPost.post.id}", reason: "Spam" }) { commandId } }`);
  await system.caughtUp();

  const program = [
    `const starling = (await import('starling-client')).createClient(${JSON.stringify({ url, serverKey })});`,
    `const id = '${data.createPost.post.id}';`,
    ...codeBlocksOf(readPage('docs/building/moderation.md')).flatMap(({ language, code }) => (language === 'js' ? code : [])),
    'console.log(person.externalId, standing.history[0].words);',
  ];
  expect(await runShell('node --input-type=module -e "$PROGRAM"', { env: { PROGRAM: program.join('\n') } })).toBe('42 No advertising.');
});
