import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { correctV3, correctV4, correctV5, eraseV4, eraseV5, eraseV6, eraseV7, eraseV8, type Correction } from './corrections.ts';
import type { Recording } from './steps.ts';

/** What one release stored, responded and offered. README.md lists the files of a set. */
export interface ReleasedSet {
  /** The suffix of its files. */
  readonly name: string;
  /** Deleted texts that are still in the set's log, and that an erasure must remove. */
  readonly deletedTexts: readonly string[];
  /** How `starling status` shows the set's erasure schedule, if it has one. */
  readonly erasureSchedule?: RegExp;
  /** Corrects the responses in which the release was wrong. */
  readonly correct?: Correction;
  /** Changes the responses that showed deleted content to what they are after an erasure. */
  readonly erase?: Correction;
  /** The settings that the set needs besides its recorded flags. `outside` is the origin that stood in for every other server. */
  readonly env?: (outside: string, recording: Recording) => Record<string, string>;
}

/** From oldest to newest. `v2` was recorded in another form, and has a test of its own. */
export const releasedSets: readonly ReleasedSet[] = [
  { name: 'v3', deletedTexts: ['This was a #mistake', 'Nobody will read this', 'Nor this #moth'], correct: correctV3 },
  {
    name: 'v4',
    deletedTexts: marked(
      'bio closed description edit former list message name note option passkey picture post question removed text warning word',
    ),
    correct: correctV4,
    erase: eraseV4,
  },
  {
    name: 'v5',
    deletedTexts: marked('after-erasure announcement filter keyword private-note remote scheduled'),
    erasureSchedule: /schedule +every 14/,
    correct: correctV5,
    erase: eraseV5,
    env: productEnv('extension-v5.mjs'),
  },
  {
    name: 'v6',
    deletedTexts: marked(
      'channel-name deleted-channel emoji migrated-name migrated-post name post-of-gone purged purged-report removed-by-manager retracted',
    ),
    erasureSchedule: /schedule +every 7/,
    erase: eraseV6,
    env: productEnv('extension-v6.mjs'),
  },
  {
    name: 'v7',
    deletedTexts: marked('migrated-name migrated-post removed-by-manager'),
    erasureSchedule: /schedule +every 7/,
    erase: eraseV7,
    env: productEnv('extension-v6.mjs'),
  },
  {
    name: 'v8',
    // The post that an operator deleted is held as evidence, because its removal can still be appealed.
    deletedTexts: marked('description migrated-post purged-by-author purged-by-server removed-then-deleted restored-then-deleted'),
    erasureSchedule: /schedule +every 7/,
    erase: eraseV8,
    env: productEnv('extension-v8.mjs'),
  },
];

export function releasedPath(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

export function readReleased(file: string): string {
  return readFileSync(releasedPath(file), 'utf8');
}

/** The settings of a site with a server key, an extension, a webhook, link previews and federation. */
function productEnv(extension: string): NonNullable<ReleasedSet['env']> {
  return (outside, { tokens }) => ({
    STARLING_SERVER_KEYS: tokens['key']!,
    STARLING_EXTENSION: releasedPath(extension),
    STARLING_PREVIEW_ORIGINS: outside,
    STARLING_FEDERATION_ORIGINS: outside,
    STARLING_WEBHOOK_URL: `${outside}/webhook`,
    STARLING_WEBHOOK_SECRET: `whsec_${Buffer.alloc(24, 5).toString('base64')}`,
  });
}

/** From `v4` on, a set marks deleted text with a prefix. */
function marked(names: string): string[] {
  return names.split(' ').map((name) => `forget-${name}`);
}
