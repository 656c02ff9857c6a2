import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { codeBlocksOf, findExample, runShell } from '../../support/code-blocks.ts';
import { readPage } from '../../support/page-links.ts';
import { serverKey } from '../../support/server-api.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp } from '../../support/user-client.ts';
import { startWholeSystem } from '../../support/whole-system.ts';

const page = readPage('docs/building/feeds.md');
const scriptsOf = (markdown: string) => codeBlocksOf(markdown).flatMap(({ language, code }) => (language === 'js' ? code : []));

async function startWith(module: string) {
  const extension = join(await tempDir('feeds'), 'extension.mjs');
  await writeFile(extension, module);
  const system = await startWholeSystem({ extension, serverKeys: serverKey });
  onTestFinished(() => system.stop());
  return system;
}

test('the page takes an empty site to a feed of its own', async () => {
  const { urls } = await startWith(scriptsOf(page)[0]!);
  const { command, output } = findExample(page, 'ensureUser');
  expect(await runShell(command.replaceAll('localhost:8080', urls[0]), { env: { STARLING_SERVER_KEYS: serverKey } })).toBe(output);
});

test("the feed that loads a table works in the manual's extension", async () => {
  const kudos = scriptsOf(readPage('docs/building/extensions.md'))[0]!;
  const system = await startWith(kudos.replace('tables: {', () => `feeds: { ${scriptsOf(page)[1]} }, tables: {`));
  const [ada, ben] = await signUp(system.urls[0], 'ada', 'ben');
  for (const [text, fans] of [
    ['Two', [ada, ben]],
    ['One', [ben]],
    ['None', []],
  ] as const) {
    const { id } = await ada.post(text);
    for (const fan of fans) await fan.ask(`mutation { extGiveKudos(postId: "${id}") { position } }`);
  }
  await expect
    .poll(async () => (await ben.ask('{ feed(name: "kudos") { edges { node { text } } } }')).feed.edges)
    .toEqual([{ node: { text: 'Two' } }, { node: { text: 'One' } }]);
});
