// Records the formats and message ids of the version in package.json, which closes them. Run it in the commit that dates a release.
import { readFile, writeFile } from 'node:fs/promises';
import { describeFormats } from '../test/released/formats/describe.ts';
import { describeMessageIds } from '../test/released/formats/message-ids.ts';
import { releasedFormats } from '../test/released/formats/released.ts';
import { releasedPath } from '../test/released/sets.ts';

const { version } = JSON.parse(await readFile(new URL('../package.json', import.meta.url), 'utf8')) as { version: string };
// Recording a release again would hide every change that was made under its numbers.
if (version === releasedFormats.release) throw new Error(`The formats of ${version} are closed. Raise the version in package.json first.`);
await writeFile(releasedPath('formats.json'), `${JSON.stringify({ release: version, ...(await describeFormats()) }, null, 2)}\n`);
await writeFile(releasedPath('message-ids.txt'), `${describeMessageIds().join('\n')}\n`);
