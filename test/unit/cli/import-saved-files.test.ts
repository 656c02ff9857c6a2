import { readFile } from 'node:fs/promises';
import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { checkFiles, type ImportFiles } from '../../../src/import/check-files.ts';
import { readFollows } from '../../../src/import/follows-file.ts';
import { readPosts } from '../../../src/import/posts-file.ts';
import { readReactions } from '../../../src/import/reactions-file.ts';
import { readRecords } from '../../../src/import/text/records.ts';
import { readCells } from '../../../src/import/text/rows.ts';
import type { FileUser } from '../../../src/import/users.ts';
import { readRows } from '../../../src/operations/migrate/read-rows.ts';
import { decodeFile } from '../../../src/text/decoder.ts';
import { readDomainList } from '../../../src/text/domain-list.ts';
import { readListFile, toAccountInputs } from '../../../web/site/integration/import/account-list.ts';
import { outbox, quiet, tweet, twitterFile, writeFiles } from '../../support/archives.ts';

// However a file was saved, it gives the clean file's result, or a message that names the cause.

const check = (files: ImportFiles) => checkFiles(files, { signal: quiet.signal, count: () => undefined });
const ada = 'ada' as FileUser;

async function collect<T>(batches: AsyncIterable<readonly T[]>): Promise<T[]> {
  const found: T[] = [];
  for await (const batch of batches) found.push(...batch);
  return found;
}

const postsIn = (options?: ImportFiles) => async (posts: string) =>
  (await collect(readPosts((await check({ posts, wasPublic: true, ...options })).posts!))).map(({ text }) => text);

async function followsIn(follows: string) {
  return (await collect(readFollows((await check({ follows })).follows!))).map(({ follower, followee }) => `${follower} ${followee}`);
}

async function reactionsIn(reactions: string) {
  const posts = await writeFiles({ 'posts.csv': 'id,author,text\n7,ada,Hello\n' });
  return (await collect(readReactions((await check({ posts, reactions })).reactions!))).map(({ user }) => user);
}

async function migratedIn(path: string) {
  const types: string[] = [];
  await readRows(path, { now: Date.UTC(2026, 0), mode: 'update' }, quiet, ({ type }) => types.push(type));
  return types;
}

function notUtf8(): never {
  throw new Error('not UTF-8');
}

interface Kind {
  readonly name: string;
  /** A table's header, which concatenated files repeat. */
  readonly header?: string;
  /** Two halves if such files can be concatenated. One has an accent. */
  readonly parts: readonly string[];
  readonly read: (path: string) => Promise<unknown>;
  readonly result: unknown;
}

const texts = ['Café\nau lait', 'Tea'];
const records = [
  { author: 'ada', text: texts[0], is_private: false },
  { author: 'ada', text: 'Secret', is_private: true },
  { author: 'ben', text: texts[1], is_private: false },
];
const jsonLines = (...rows: readonly unknown[]) => rows.map((row) => `${JSON.stringify(row)}\n`).join('');
const following = { header: 'Account address,Show boosts,Note\n', parts: ['ben@a.example,true,Café\n', 'cy@a.example,true,\n'] };

const kinds: readonly Kind[] = [
  {
    name: 'posts.csv',
    header: 'author,text,is_private\n',
    parts: ['ada,"Café\nau lait",false\nada,Secret,true\n', 'ben,Tea,false\n'],
    read: postsIn(),
    result: texts,
  },
  { name: 'posts.txt', parts: ['Café\n', 'Tea\n'], read: postsIn({ author: ada }), result: ['Café', 'Tea'] },
  { name: 'posts.json', parts: [JSON.stringify(records, null, 2)], read: postsIn(), result: texts },
  { name: 'posts.jsonl', parts: [jsonLines(records[0], records[1]), jsonLines(records[2])], read: postsIn(), result: texts },
  {
    name: 'tweets.js',
    parts: [`${twitterFile(tweet(1, texts[0]!), tweet(2, texts[1]!))};\n`],
    read: postsIn({ author: ada }),
    result: texts,
  },
  { name: 'outbox.json', parts: [outbox('ada', { content: 'Café<br>au lait' }, { content: 'Tea' })], read: postsIn(), result: texts },
  {
    name: 'follows.csv',
    header: 'follower,followee,note\n',
    parts: ['ada,ben,Café\n', 'ben,ada,\n'],
    read: followsIn,
    result: ['ada ben', 'ben ada'],
  },
  {
    name: 'likes.csv',
    header: 'user,post,type,note\n',
    parts: ['ben,7,like,Café\n', 'cy,7,like,\n'],
    read: reactionsIn,
    result: ['ben', 'cy'],
  },
  {
    name: 'following_accounts.csv',
    ...following,
    read: async (follows) => (await check({ follows, author: ada, server: 'a.example' })).following!.handles,
    result: ['ben', 'cy'],
  },
  {
    name: 'following_accounts.csv on the website',
    ...following,
    read: async (path) =>
      toAccountInputs((await readListFile(new Blob([await readFile(path)]))) ?? notUtf8()).map(({ address }) => address),
    result: ['ben@a.example', 'cy@a.example'],
  },
  {
    name: 'domain_blocks.csv',
    header: '#domain,#severity,#public_comment\n',
    parts: ['a.example,suspend,Café\n', 'b.example,silence,Tea\n'],
    read: async (path) => readDomainList(decodeFile(await readFile(path)) ?? notUtf8(), Papa).rules.map(({ comment }) => comment),
    result: ['Café', 'Tea'],
  },
  {
    name: 'migration.jsonl',
    parts: [jsonLines({ type: 'user', id: '1', handle: 'zoe', name: 'Zoé' }), jsonLines({ type: 'user', id: '2', handle: 'ben' })],
    read: migratedIn,
    result: ['user', 'user'],
  },
];

const crlf = (text: string) => text.replaceAll('\n', '\r\n');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with CRLF': (text) => Buffer.from(crlf(text)),
  'UTF-8 with CR': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\uFEFF${crlf(text)}`),
  'UTF-16LE': (text) => utf16(`\uFEFF${crlf(text)}`),
  'UTF-16BE': (text) => utf16(`\uFEFF${text}`).swap16(),
};

describe.each(kinds)('$name', ({ name, header = '', parts, read, result }) => {
  const clean = header + parts.join('');
  const readSaved = async (content: string | Buffer) => read(await writeFiles({ [name]: content }));
  const files = parts.map((part) => header + part);
  const cases: [string, string | Buffer][] = [['with empty lines', parts.reduce((all, part) => `${all}\n${part}\n\n`, `\n${header}`)]];
  for (const [encoding, encode] of Object.entries(encodings)) {
    cases.push([`in ${encoding}`, encode(clean)]);
    if (files.length > 1) cases.push([`concatenated in ${encoding}`, Buffer.concat(files.map(encode))]);
  }
  if (files.length > 1) cases.push(['concatenated with mixed line endings', files[0]! + crlf(files[1]!)]);
  for (const separator of header ? [',', ';', '\t', '|'] : []) {
    const table = (text: string) => text.replaceAll(',', separator);
    cases.push([`separated by ${JSON.stringify(separator)}`, table(clean)]);
    cases.push([
      `with a title, capitals and empty rows, by ${JSON.stringify(separator)}`,
      table(`Our export,,\n,,\n${header.toUpperCase()}${parts.join(',,\n')},,\n`),
    ]);
  }

  it.each(cases)('is read %s', async (_, content) => expect(await readSaved(content)).toEqual(result));

  it('is refused in Windows-1252', async () => {
    const line = clean.slice(0, clean.indexOf('é')).split('\n').length;
    await expect(readSaved(Buffer.from(crlf(clean), 'latin1'))).rejects.toThrow(new RegExp(`(?:^|:${line}: )not UTF-8`));
  });

  it('is refused in UTF-16 without a byte order mark', async () => {
    for (const bytes of [utf16(clean), utf16(clean).swap16(), utf16(clean.replace('é', 'e'))])
      await expect(readSaved(bytes)).rejects.toThrow(/^not UTF-8|UTF-16 without a byte order mark: save the file again as UTF-8/);
  });
});

describe('a large file', () => {
  /** Each row or record starts with the number of its line. */
  it.each([',', ' '])('keeps its line numbers and quoted cells across blocks, if %j separates the cells', async (separator) => {
    const cell = `one  "two"\n${'  three  \n'.repeat(8)}`;
    const rows = Array.from({ length: 3_000 }, (_, index) => `${1 + 10 * index}${separator}"${cell.replaceAll('"', '""')}"\n`);
    let count = 0;
    for await (const batch of readCells(await writeFiles({ table: crlf(rows.join('')) }), separator)) {
      expect(batch.rows).toEqual(batch.rows.map((_, at) => [String(batch.lineOf(at)), cell]));
      count += batch.rows.length;
    }
    expect(count).toBe(rows.length);
  });

  it('keeps the line numbers of JSON records', async () => {
    const rows = Array.from({ length: 10_000 }, (_, index) => JSON.stringify({ line: index + 3, text: '日本;語' }));
    let count = 0;
    for await (const batch of readRecords(await writeFiles({ script: `\nvar posts = [\n${rows.join(',\n')}\n] ;\n` }), '$.*')) {
      expect(batch.records).toEqual(batch.records.map((_, at) => ({ line: batch.lineOf(at), text: '日本;語' })));
      count += batch.records.length;
    }
    expect(count).toBe(rows.length);
  });

  it.each([
    ['a cell that is never closed', 'a,b\n1,"x\n', 'more,rows\n', /:2: a quoted cell starts here but is never closed/],
    ['a stray quotation mark', 'a,b\n1,"x"y\n', 'more,rows\n', /:2: unbalanced quotation marks/],
    ['a line without an end', 'a,b\n', '語', /:2: the line is longer than/],
    ['a JSON string that is never closed', '[\n{"text":"', '語', /:2: this JSON is not a list .* no record ends within/],
    ['text after a JSON array', '[{}];\n', '[{}]', /:2: the JSON is damaged here/],
  ])('is refused early for %s', async (_, beginning, unit, message) => {
    const isJson = beginning.startsWith('[');
    const piece = Buffer.from(unit.repeat(10_000));
    const bytesMax = (isJson ? limits.importRecordBytesMax : limits.importLineBytesMax) + 2 * piece.length;
    async function* read() {
      yield Buffer.from(beginning);
      for (let bytes = 0; bytes < bytesMax; bytes += piece.length) yield piece;
      throw new Error('read too far');
    }
    const file = { path: 'endless', bytes: Infinity, read };
    const drain = async () => {
      for await (const _batch of isJson ? readRecords(file, '$.*') : readCells(file, ','));
    };
    await expect(drain()).rejects.toThrow(message);
  });
});

it.for([
  ['following_accounts.csv', '', undefined],
  ['people.csv', 'Account address\n', undefined],
  ['blockchain.csv', 'Account address,Show boosts\n', undefined],
  ['following_commuters.csv', '', undefined],
  ['blockchain_people.csv', 'Account address\n', undefined],
  ['myblocklist.csv', 'Account address\n', /If it does, rename it/],
  ['people.csv', '', /could be a list of blocks.*"Account address"/],
  ['blocked_accounts.csv', '', /does not list followed accounts/],
  ['my-blocks.csv', 'Account address\n', /does not list followed accounts/],
  ['followers.csv', 'Account address\n', /does not list followed accounts/],
] as const)(
  '--follows takes a list of addresses only if it cannot be one of blocks: %s with the header %j',
  async ([name, header, refusal]) => {
    const follows = await writeFiles({ [name]: `${header}ben@a.example\n@cy@a.example\n` });
    const checked = check({ follows, author: ada, server: 'a.example' });
    if (refusal) await expect(checked).rejects.toThrow(refusal);
    else expect((await checked).following!.handles).toEqual(['ben', 'cy']);
  },
);
