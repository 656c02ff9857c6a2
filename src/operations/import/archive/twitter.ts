import { basename } from 'node:path';
import type { Folder } from '../folders/folder.ts';
import { type LeftOut, leftOutItem } from '../left-out.ts';
import { emptyAccount, type Profile } from '../personal/archived-account.ts';
import { type InputFile, pathOf } from '../text/input-file.ts';
import { unescaped } from '../text/markup.ts';
import type { JsonRecord } from '../text/records.ts';
import { type Archive, type ArchivedPost, compareIds, asFollowersOnly, listIn, reasons, recordIn, stringOf } from './archived-post.ts';
import { LongTweets, parseNote } from './long-tweets.ts';
import { countRecords, type Reading, readObject, recordsOf } from './reading.ts';
import { parseTweet, tweetUrl, versionsOf } from './tweet.ts';

// Each file in a Twitter/X archive is a script: `window.YTD.tweets.part0 = [ { "tweet": { … } }, … ]`. Large files continue in
// `tweets-part1.js` and so on.

const tweetsFile = 'tweets?';
const notImported = {
  like: 'likes of tweets',
  'following|block|mute': 'follows, blocks and mutes, which Twitter lists without handles',
  'direct-messages?(?:-group)?': 'direct message conversations on Twitter',
  article: 'articles on X',
};

/** `named` is the file that the operator named instead of the whole archive. @throws {ImportFileError} */
export async function readTwitterArchive(folder: Folder, reading: Reading, named?: string): Promise<Archive> {
  const read = (stem: string) => recordsOf(partsOf(folder, stem), '$.*', reading);
  const longTweets = new LongTweets();
  for await (const record of read('note-tweet')) longTweets.add(reading.retain(folder.path, parseNote(record)));

  const posts = new Map<string, ArchivedPost>();
  const lastVersions = new Map<string, string>();
  async function addTweets(records: AsyncIterable<JsonRecord>, leftOut?: string): Promise<void> {
    for await (const record of records) {
      // Archives from 2019 have no wrapper object.
      const tweet = 'tweet' in record ? recordIn(record, 'tweet') : record;
      const post = parseTweet(tweet, folder, longTweets);
      if (post === undefined) continue;
      posts.set(post.id, reading.retain(folder.path, leftOut ? { ...post, leftOut } : post));
      const versions = versionsOf(tweet);
      // Only a version that the archive contains can replace the earlier ones.
      for (const id of versions.slice(0, Math.max(0, versions.indexOf(post.id))))
        if (compareIds(lastVersions.get(id) ?? id, post.id) < 0) lastVersions.set(reading.retain(folder.path, id), post.id);
    }
  }
  const isWhole = named === undefined || /^tweets?\.js$/.test(basename(named));
  await addTweets(isWhole ? read(tweetsFile) : recordsOf([named], '$.*', reading));
  await addTweets(read('twitter-circle-tweet'), reasons.circle);
  if (isWhole) await addTweets(read('community-tweet'), 'tweets in Communities, whose audience the archive does not record');

  const leftOut = [...(isWhole ? await missingParts(folder) : []), ...longTweets.unmatched()];
  for (const [stem, what] of Object.entries(notImported))
    leftOut.push({ what, count: await countRecords(partsOf(folder, stem), '$.*', reading) });
  const account = recordIn(await lastOf(read('account')), 'account');
  const profile = profileOf(account, recordIn(await lastOf(read('profile')), 'profile'));
  const locked = await isProtected(read('protected-history'));
  leaveOutCircleReplies(posts);
  return {
    folder,
    network: 'twitter',
    server: 'twitter.com',
    username: stringOf(account['username']),
    posts: [...posts.values()].map((post) => withLastVersions(locked ? asFollowersOnly(post) : post, lastVersions)),
    account: { ...emptyAccount, profile, ...(locked && { locked }) },
    leftOut,
  };
}

export function hasTweets(folder: Folder): boolean {
  return partsOf(folder, tweetsFile).length > 0;
}

function partsOf(folder: Folder, stem: string): InputFile[] {
  const pattern = new RegExp(String.raw`^(?:${stem})(?:-part\d+)?\.js$`);
  return folder.names.flatMap((name) => (pattern.test(name) ? (folder.file(name) ?? []) : []));
}

/** Very large archives are delivered as several ZIP files. */
async function missingParts(folder: Folder): Promise<LeftOut[]> {
  const manifest = await readObject(folder.file('manifest.js')).catch(() => ({}));
  const present = new Set(partsOf(folder, tweetsFile).map((file) => basename(pathOf(file))));
  return ['tweets', 'tweet']
    .flatMap((type) => listIn(recordIn(manifest, 'dataTypes', type), 'files'))
    .map(({ fileName }) => basename(stringOf(fileName) ?? ''))
    .filter((name) => !present.has(name))
    .map((name) => leftOutItem('tweet files that are missing from the archive: unpack all its ZIP files into one folder', name));
}

async function isProtected(history: AsyncIterable<JsonRecord>): Promise<boolean> {
  let [protectedAt, unprotectedAt] = [-1, 0];
  for await (const record of history) {
    const { action, protectedAt: at } = recordIn(record, 'protectedHistory');
    const time = Date.parse(stringOf(at) ?? '');
    // An unknown action or time means the narrower audience.
    if (stringOf(action)?.toLowerCase() === 'unprotect') unprotectedAt = Math.max(unprotectedAt, time || 0);
    else protectedAt = Math.max(protectedAt, time || Infinity);
  }
  return protectedAt >= unprotectedAt;
}

/** A reply to a Circle tweet was visible only to that Circle. */
function leaveOutCircleReplies(posts: Map<string, ArchivedPost>): void {
  for (const post of [...posts.values()].toSorted((a, b) => compareIds(a.id, b.id)))
    if (posts.get(post.replyTo ?? '')?.leftOut === reasons.circle) posts.set(post.id, { ...post, leftOut: reasons.circle });
}

/** Each version of an edited tweet has its own record and id. */
function withLastVersions(post: ArchivedPost, lastVersions: ReadonlyMap<string, string>): ArchivedPost {
  const [replyTo, quotes] = [post.replyTo, post.quotes].map((id) => lastVersions.get(id ?? ''));
  return {
    ...(lastVersions.has(post.id) && { leftOut: reasons.outdated }),
    ...post,
    url: tweetUrl(post.id),
    ...(replyTo && { replyTo }),
    ...(quotes && { quotes }),
  };
}

function profileOf({ accountId, accountDisplayName }: JsonRecord, profile: JsonRecord): Profile {
  function imagePath(url: unknown): string | undefined {
    const file = stringOf(url)?.split('/').at(-1);
    return file && `profile_media/${stringOf(accountId)}-${file}${file.includes('.') ? '' : '.jpg'}`;
  }
  return {
    name: stringOf(accountDisplayName) ?? '',
    bio: unescaped(stringOf(recordIn(profile, 'description')['bio']) ?? ''),
    avatar: imagePath(profile['avatarMediaUrl']),
    header: imagePath(profile['headerMediaUrl']),
  };
}

async function lastOf(records: AsyncIterable<JsonRecord>): Promise<JsonRecord | undefined> {
  let last: JsonRecord | undefined;
  for await (const record of records) last = record;
  return last;
}
