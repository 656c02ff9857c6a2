// Records the formats of a release, which closes their numbers: npx tsx scripts/record-formats.ts v6
import { writeFile } from 'node:fs/promises';
import { describeFormats } from '../test/released/formats/describe.ts';
import { releasedPath } from '../test/released/sets.ts';

const set = process.argv[2] ?? '';
if (!/^v\d+$/.test(set)) throw new Error('Pass the name of the new set, such as v6.');
// An existing file describes a release, so it is never overwritten.
await writeFile(releasedPath(`formats-${set}.json`), `${JSON.stringify(await describeFormats(), null, 2)}\n`, { flag: 'wx' });
