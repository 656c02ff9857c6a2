import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { serverTexts } from '../../../src/i18n/server-message.ts';
import { formLimits } from '../../../web/ui/form-limits.ts';
import { sourceFiles } from '../../support/source-files.ts';

const web = new URL('../../../web/', import.meta.url);

test('every form protects its unsaved changes, or has a reason not to', () => {
  const unprotected = readdirSync(web, { recursive: true, encoding: 'utf8' }).filter((path) => {
    const source = path.endsWith('.tsx') ? readFileSync(new URL(path, web), 'utf8') : '';
    return /<form\b/.test(source) && !source.includes('useUnsavedChanges(');
  });
  expect(unprotected.toSorted()).toEqual([
    // It has no text.
    'site/content/polls/poll.tsx',
    // These two save a draft on every keystroke.
    'site/content/posts/composer/composer.tsx',
    'site/messaging/direct-messages/message-composer.tsx',
  ]);
});

const files = sourceFiles('web');
const pathsWith = (pattern: RegExp): string[] => files.filter(({ text }) => pattern.test(text)).map(({ path }) => path);

test('the limits that forms show are those of the server', () => {
  expect(limits).toMatchObject(formLimits);
});

test('every number field shows its range', () => {
  expect(pathsWith(/type="number"/)).toEqual(['web/ui/number-field.tsx']);
});

test('a message for members names an argument only as {field}, which a form replaces with its label', () => {
  const naming = Object.entries(serverTexts).filter(([, { en }]) => /"[a-z]\w*"/.test(en));
  expect(naming.map(([id]) => id)).toEqual([]);
});

test('whatever creates something is sent with a command id that survives a retry', () => {
  const creating = '(create|publish|schedule|send|report|appeal|makeNote|decide|register)\\w*Mutation';
  expect(pathsWith(new RegExp(`(mutateOnce|execute)\\(${creating}`)).toSorted()).toEqual([
    // These send what an outbox has stored together with its command id.
    'web/site/content/posts/publish.ts',
    'web/site/content/scheduled-posts/send.ts',
    'web/site/messaging/direct-messages/unsent.ts',
  ]);
});
