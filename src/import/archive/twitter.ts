import { basename } from 'node:path';
import type { Folder } from '../folders/folder.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import { emptyAccount, type Profile } from '../personal/archived-account.ts';
import { type InputFile, pathOf } from '../text/input-file.ts';
import { readBeginning } from '../text/lines.ts';
import { unescapeHtml } from '../text/markup.ts';
import type { JsonRecord } from '../text/records.ts';
import { type Archive, type ArchivedPost, asFollowersOnly, getRecords, skipReasons, getRecord, asString } from './archived-post.ts';
import { compareIds } from '../links.ts';
import { LongTweets, parseNote } from './long-tweets.ts';
import { countRecords, type ReadContext, readObject, readAllRecords } from './reading.ts';
import { parseTweet, tweetUrl, versionsOf } from './tweet.ts';
import { findTweetsHeader, readTweetsTable } from './tweets-table.ts';
import { ImportFileError } from '../text/import-file-error.ts';

// Each file in a Twitter/X archive is a script: `window.YTD.tweets.part0 = [ { "tweet": { … } }, … ]`. Large files continue in
// `tweets-part1.js` and so on.

const tweetsFile = 'tweets?';
/** Twitter Circle existed between these dates. Later archives do not mark its tweets. */
const circleEra = { from: Date.UTC(2022, 4, 1), until: Date.UTC(2023, 11, 1) };
const notImported = {
  like: 'likes of tweets',
  'following|block|mute': 'follows, blocks and mutes, which Twitter lists without handles',
  'direct-messages?(?:-group)?': 'direct message conversations on Twitter',
  article: 'articles on X',
};

/**
 * `singleFile` is set if the operator passed one file instead of the whole archive.
 * @throws {ImportFileError}
 */
export async function readTwitterArchive(folder: Folder, reading: ReadContext, singleFile?: string): Promise<Archive> {
  const table = singleFile === undefined && findPartFiles(folder, tweetsFile).length === 0 && folder.file('tweets.csv');
  if (table) {
    const layout = await findTweetsHeader(table);
    if (layout) return readTweetsTable(folder, table, layout, reading);
    throw new ImportFileError(table, undefined, "lacks the columns of Twitter's archive. To import it as a table, name the file itself");
  }
  const read = (stem: string) => readAllRecords(findPartFiles(folder, stem), '$.*', reading);
  const longTweets = new LongTweets();
  for await (const record of read('note-tweet')) longTweets.add(reading.retain(folder.path, parseNote(record)));

  const posts = new Map<string, ArchivedPost>();
  const lastVersions = new Map<string, string>();
  async function addTweets(records: AsyncIterable<JsonRecord>, leftOut?: string): Promise<void> {
    for await (const record of records) {
      // Archives from 2019 have no wrapper object.
      const tweet = 'tweet' in record ? getRecord(record, 'tweet') : record;
      const post = parseTweet(tweet, folder, longTweets);
      if (post === undefined) continue;
      posts.set(post.id, reading.retain(folder.path, leftOut ? { ...post, leftOut } : post));
      const versions = versionsOf(tweet);
      // Only a version that the archive contains can replace the earlier ones.
      for (const id of versions.slice(0, Math.max(0, versions.indexOf(post.id))))
        if (compareIds(lastVersions.get(id) ?? id, post.id) < 0) lastVersions.set(reading.retain(folder.path, id), post.id);
    }
  }
  const isWhole = singleFile === undefined || /^tweets?\.js$/.test(basename(singleFile));
  if (isWhole) await addTweets(read(tweetsFile));
  else await addTweets(readAllRecords([singleFile], '$.*', reading), await findReasonOfFile(singleFile));
  await addTweets(read('twitter-circle-tweet'), skipReasons.circle);
  if (isWhole) await addTweets(read('community-tweet'), skipReasons.community);

  const leftOut = [...(isWhole ? await missingParts(folder) : []), ...longTweets.unmatched()];
  for (const [stem, what] of Object.entries(notImported))
    leftOut.push({ what, count: await countRecords(findPartFiles(folder, stem), '$.*', reading) });
  const account = getRecord(await readLastRecord(read('account')), 'account');
  const profile = parseProfile(account, getRecord(await readLastRecord(read('profile')), 'profile'));
  const protection = await readProtection(read('protected-history'));
  const locked = protection === 'protected';
  const marksCircle = findPartFiles(folder, 'twitter-circle-tweet').length > 0;
  function withAudience(post: ArchivedPost): ArchivedPost {
    if (locked) return asFollowersOnly(post);
    const mayBeForCircle = !marksCircle && post.time! >= circleEra.from && post.time! < circleEra.until;
    return protection === 'public' && !mayBeForCircle ? post : { ...post, lacksAudience: true };
  }
  leaveOutRestrictedReplies(posts);
  return {
    folder,
    network: 'twitter',
    server: 'twitter.com',
    accountId: asString(account['accountId']),
    username: asString(account['username']),
    posts: [...posts.values()].map((post) => withLastVersions(withAudience(post), lastVersions)),
    account: { ...emptyAccount, profile, ...(locked && { locked }) },
    leftOut,
  };
}

export function hasTweets(folder: Folder): boolean {
  return findPartFiles(folder, tweetsFile).length > 0 || folder.names.includes('tweets.csv');
}

/** A file says what it contains in its first line, also after it has been renamed. */
async function findReasonOfFile(file: string): Promise<string | undefined> {
  const kind = /window\.YTD\.\w*?(deleted|community|circle)/.exec((await readBeginning(file)).split('=', 1)[0]!)?.[1];
  return kind && skipReasons[kind as 'deleted' | 'community' | 'circle'];
}

function findPartFiles(folder: Folder, stem: string): InputFile[] {
  const pattern = new RegExp(String.raw`^(?:${stem})(?:-part\d+)?\.js$`);
  return folder.names.flatMap((name) => (pattern.test(name) ? (folder.file(name) ?? []) : []));
}

/** Very large archives are delivered as several ZIP files. */
async function missingParts(folder: Folder): Promise<Skipped[]> {
  const manifest = await readObject(folder.file('manifest.js')).catch(() => ({}));
  const present = new Set(findPartFiles(folder, tweetsFile).map((file) => basename(pathOf(file))));
  return ['tweets', 'tweet']
    .flatMap((type) => getRecords(getRecord(manifest, 'dataTypes', type), 'files'))
    .map(({ fileName }) => basename(asString(fileName) ?? ''))
    .filter((name) => !present.has(name))
    .map((name) => skippedItem('files of tweets that the archive lists but lacks: unpack all its ZIP files into one folder', name));
}

/** An archive has only the changes of the last six months, so most have none. */
async function readProtection(history: AsyncIterable<JsonRecord>): Promise<'protected' | 'public' | 'unknown'> {
  let [protectedAt, unprotectedAt] = [-1, -1];
  for await (const record of history) {
    const { action, protectedAt: at } = getRecord(record, 'protectedHistory');
    const time = Date.parse(asString(at) ?? '');
    // If the action or the time is unrecognized, assume that the account is protected.
    if (asString(action)?.toLowerCase() === 'unprotect') unprotectedAt = Math.max(unprotectedAt, time || 0);
    else protectedAt = Math.max(protectedAt, time || Infinity);
  }
  if (Math.max(protectedAt, unprotectedAt) < 0) return 'unknown';
  return protectedAt >= unprotectedAt ? 'protected' : 'public';
}

/** A reply to a tweet in a Circle or a Community had the same audience. */
function leaveOutRestrictedReplies(posts: Map<string, ArchivedPost>): void {
  for (const post of [...posts.values()].toSorted((a, b) => compareIds(a.id, b.id))) {
    const leftOut = posts.get(post.replyTo ?? '')?.leftOut;
    if (leftOut === skipReasons.circle || leftOut === skipReasons.community) posts.set(post.id, { ...post, leftOut });
  }
}

/** Each version of an edited tweet has its own record and id. */
function withLastVersions(post: ArchivedPost, lastVersions: ReadonlyMap<string, string>): ArchivedPost {
  const [replyTo, quotes] = [post.replyTo, post.quotes].map((id) => lastVersions.get(id ?? ''));
  return {
    ...(lastVersions.has(post.id) && { leftOut: skipReasons.outdated }),
    ...post,
    url: tweetUrl(post.id),
    ...(replyTo && { replyTo }),
    ...(quotes && { quotes }),
  };
}

function parseProfile({ accountId, accountDisplayName }: JsonRecord, profile: JsonRecord): Profile {
  function imagePath(url: unknown): string | undefined {
    const file = asString(url)?.split('/').at(-1);
    return file && `profile_media/${asString(accountId)}-${file}${file.includes('.') ? '' : '.jpg'}`;
  }
  return {
    name: asString(accountDisplayName) ?? '',
    bio: unescapeHtml(asString(getRecord(profile, 'description')['bio']) ?? ''),
    fields: ['Location', 'Website'].flatMap((name) => {
      const value = asString(getRecord(profile, 'description')[name.toLowerCase()]);
      return value ? { name, value: unescapeHtml(value) } : [];
    }),
    avatar: imagePath(profile['avatarMediaUrl']),
    header: imagePath(profile['headerMediaUrl']),
  };
}

async function readLastRecord(records: AsyncIterable<JsonRecord>): Promise<JsonRecord | undefined> {
  let last: JsonRecord | undefined;
  for await (const record of records) last = record;
  return last;
}
