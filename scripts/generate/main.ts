import { writeFileSync } from 'node:fs';
import { generatedFiles } from './files.ts';

for (const [path, text] of Object.entries(await generatedFiles())) writeFileSync(new URL(`../../${path}`, import.meta.url), text);
