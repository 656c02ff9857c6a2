import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { generatedFiles } from '../../scripts/generate/files.ts';

it.for(Object.entries(await generatedFiles()))('%s is up to date', ([path, text]) => {
  expect(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'), 'Run "npm run generate".').toBe(text);
});
