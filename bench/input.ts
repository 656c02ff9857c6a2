import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { writePopulation } from './population.ts';

/** The files to import. `label` identifies the data set in all output. */
export interface Input {
  readonly follows: string;
  readonly posts: string;
  readonly label: string;
}

const seed = 2;

/** Uses the files in `--data` or `STARLING_TEST_DATA`. Otherwise generates a population and labels it as such. */
export async function findInput(options: {
  data: string | undefined;
  generatedUsers: number;
  folder: string;
  generate: boolean;
}): Promise<Input> {
  const named = options.data ?? process.env['STARLING_TEST_DATA'];
  if (named) {
    const data = resolve(named);
    const files = { follows: join(data, 'follows.tsv.gz'), posts: join(data, 'posts.txt.gz') };
    if (!existsSync(files.follows) || !existsSync(files.posts)) throw new Error(`${data} has no follows.tsv.gz and posts.txt.gz`);
    if (!options.generate) return { ...files, label: `the data set "${basename(data)}"` };
  }
  const generated = await writePopulation(options.folder, options.generatedUsers, seed);
  return {
    ...generated,
    label: `a generated network of ${options.generatedUsers.toLocaleString('en-US')} users`,
  };
}

/** Returns the first texts of the posts file, for the load generator to post. */
export async function readTexts(input: Input, count: number): Promise<readonly string[]> {
  return (await readLines(input.posts)).slice(0, count);
}

/** The lines of a file, plain or gzip, without empty ones. */
export async function readLines(path: string): Promise<readonly string[]> {
  const bytes = await readFile(path);
  const text = (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
  return text.split('\n').filter((line) => line.trim() !== '');
}
