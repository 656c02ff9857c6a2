import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { signUp } from '../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { openWindows, type Windows } from '../support/windows.ts';

// Safari is not available here. The test double is Chromium with features removed.

const withoutRegExps = (condition: string) => `{
  const create = (Native, [source, flags = '']) => {
    if (${condition}) throw new SyntaxError('Invalid regular expression');
    return new Native(source, flags || undefined);
  };
  window.RegExp = new Proxy(RegExp, { construct: create, apply: (Native, _, args) => create(Native, args) });
}`;

test('the built site uses none of these features, which Safari 16.4 lacks', () => {
  const assets = join(import.meta.dirname, '../../dist/web/assets');
  const find = (extension: string, pattern: RegExp) =>
    readdirSync(assets)
      .filter((name) => name.endsWith(extension))
      .flatMap((name) => readFileSync(join(assets, name), 'utf8').match(pattern) ?? []);
  expect(find('.css', /light-dark\(|&|@scope|@starting-style/g)).toEqual([]);
  expect(find('.js', /\b(URL\.parse|AbortSignal\.any|groupBy|withResolvers|requestIdleCallback|checkVisibility|showPopover)\(/g)).toEqual(
    [],
  );
});

describe.skipIf((await findBrowser()) === undefined)('older browsers (skipped without Chromium)', () => {
  let system: WholeSystem;
  let windows: Windows;
  beforeAll(async () => void ([system, windows] = await Promise.all([startWholeSystem(), openWindows()])));
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  test.for([
    ['flag', withoutRegExps(`flags.includes('v')`)],
    ['canparse', 'delete URL.canParse'],
  ] as const)('the site works without a feature of Safari 17 (%s)', async ([handle, script]) => {
    const [user] = await signUp(system.urls[0], handle);
    await user.post('See https://example.org/birds #vögel');
    const window = await windows.open();
    await window.addInitScript(script);
    await window.goto(`${system.urls[0]}/@${handle}`);
    await window.locator('#app').getByRole('link', { name: 'example.org/birds' }).waitFor();
    expect([window.complaints, await window.locator('.outdated-browser').count()]).toEqual([[], 0]);
  });

  test('a browser without lookbehind is asked to update, in its language', async () => {
    const window = await windows.open({ locale: 'de' });
    await window.addInitScript(withoutRegExps(`String(source).includes('(?<')`));
    await window.goto(`${system.urls[0]}/login`);
    await window.getByText(/Dein Browser ist zu alt.*Safari 16.4/).waitFor();
  });
});
