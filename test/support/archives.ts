import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { ImportSummary } from '../../src/import/import-network.ts';
import type { UserClient } from './user-client.ts';
import { tempDir } from './temp-dir.ts';
import type { WholeSystem } from './whole-system.ts';

// Synthetic archives in the formats of Twitter/X and Mastodon.

export type Files = Readonly<Record<string, string | Buffer>>;

export const quiet = { signal: new AbortController().signal, report: () => undefined };

export function runImport(system: WholeSystem, options: Record<string, unknown>): Promise<ImportSummary> {
  return system.runOperation({ job: 'import', arguments: options }, quiet) as Promise<ImportSummary>;
}

/** The posts and replies on a profile, oldest first. */
export async function postsOn(viewer: UserClient, handle: string, fields = 'text') {
  const { user } = await viewer.ask(`{ user(handle: "${handle}") { posts(first: 50) { edges { node { ${fields} } } } } }`);
  return user.posts.edges.map(({ node }: { node: object }) => node).toReversed();
}

export async function writeFolder(files: Files): Promise<string> {
  const folder = await tempDir('archive');
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return folder;
}

/** Returns the path of the first file. */
export async function writeFiles(files: Files): Promise<string> {
  return join(await writeFolder(files), Object.keys(files)[0]!);
}

export function zipped(files: Files, { forceZip64Format = false, compress = true } = {}): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files)) zip.addBuffer(Buffer.from(content), name, { forceZip64Format, compress });
  zip.end({ forceZip64Format, comment: '' });
  return buffer(zip.outputStream);
}

export const minute = (number: number): string => new Date(Date.UTC(2023, 0, 9, 10, number)).toISOString();

export const twitterFile = (...records: object[]): string => `window.YTD.records.part0 = ${JSON.stringify(records, null, 2)}`;

/** The id also determines the minute of the tweet's timestamp. */
export function tweet(id: number, text: string, more: object = {}): { tweet: object } {
  return { tweet: { id_str: String(id), full_text: text, created_at: `Mon Jan 09 ${minute(id).slice(11, 19)} +0000 2023`, ...more } };
}

export const statusUrl = (handle: string, id: number): string => `https://social.example/users/${handle}/statuses/${id}`;

/** The notes are numbered from 1. */
export function outbox(handle: string, ...notes: object[]): string {
  const orderedItems = notes.map((note, at) => ({
    type: 'Create',
    actor: `https://social.example/users/${handle}`,
    object: { id: statusUrl(handle, at + 1), published: minute(at + 1), to: ['as:Public'], ...note },
  }));
  return JSON.stringify({ orderedItems });
}
