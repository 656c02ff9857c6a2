import { fileURLToPath } from 'node:url';
import { isBlank, readCells, type Row } from '../../import/text/rows.ts';
import type { Person } from './people.ts';
import type { Thread } from './threads.ts';

export interface Examples {
  readonly follows: readonly (readonly [follower: Person, followee: Person])[];
  readonly threads: readonly Thread[];
}

/** Reads the demo's seed data. In `posts.csv`, each reply directly follows its parent. */
export async function readExamples(): Promise<Examples> {
  const threads: [Person, string][][] = [];
  for (const [, inReplyTo, author, text] of await readExampleRows('posts.csv')) {
    if (inReplyTo === '') threads.push([]);
    threads.at(-1)!.push([author as Person, text!]);
  }
  return {
    follows: (await readExampleRows('follows.csv')) as [Person, Person][],
    threads: threads.map((lines) => ({ language: 'en', lines })),
  };
}

async function readExampleRows(name: string): Promise<Row[]> {
  const all: Row[] = [];
  for await (const { rows } of readCells(fileURLToPath(new URL(`../../../examples/${name}`, import.meta.url)), ',')) all.push(...rows);
  return all.slice(1).filter((row) => !isBlank(row));
}
