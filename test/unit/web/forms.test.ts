import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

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
