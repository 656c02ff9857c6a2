// Writes docs/reference, and the numbers of stored formats on other pages (`npm run generate`). test/unit/docs.test.ts fails if the
// committed pages are out of date.
import { mkdirSync, writeFileSync } from 'node:fs';
import { referencePages } from './pages.ts';

for (const [path, render] of Object.entries(referencePages)) {
  const file = new URL(`../../${path}`, import.meta.url);
  mkdirSync(new URL('.', file), { recursive: true });
  writeFileSync(file, await render());
}
