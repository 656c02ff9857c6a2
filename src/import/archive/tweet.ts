import type { Folder } from '../folders/folder.ts';
import type { PostImages } from '../images/columns.ts';
import { unescapeHtml } from '../text/markup.ts';
import type { JsonRecord } from '../text/records.ts';
import { type ArchivedPost, getRecords, toPostImages, skipReasons, getRecord, asString, parseTimestamp } from './archived-post.ts';
import type { LongTweets } from './long-tweets.ts';

export const shortLink = /https?:\/\/t\.co\/\w+/g;
const linkedTweet = /https:\/\/(?:mobile\.)?(?:twitter|x)\.com\/\w+\/status\/(\d+)(?:\?\S{0,200})?$/;
/** A safety limit, far above the five edits that X allows. */
const versionsMax = 100;

export const tweetUrl = (id: string): string => `https://twitter.com/i/status/${id}`;

/** Undefined for a record that is not a tweet. */
export function parseTweet(tweet: JsonRecord, folder: Folder, longTweets: LongTweets): ArchivedPost | undefined {
  const { entities, extended_entities: extended } = tweet;
  const [id, raw] = [asString(tweet['id_str'] ?? tweet['id']), asString(tweet['full_text'] ?? tweet['text'])];
  const time = parseTimestamp(tweet['created_at']);
  if (id === undefined && raw === undefined) return undefined;
  if (id === undefined || raw === undefined || time === undefined) return { id: id ?? '', text: '', leftOut: skipReasons.unreadable };
  if (/^RT @\w+:/.test(raw)) return { id, text: '', leftOut: skipReasons.repost };

  const short = unescapeHtml(raw);
  const note = longTweets.find(short, time);
  const links = new Map<unknown, unknown>([
    ...(note?.links ?? []),
    ...getRecords(entities, 'urls').map(({ url, expanded_url: expanded }) => [url, expanded] as const),
    ...[entities, extended].flatMap((each) => getRecords(each, 'media')).map(({ url }) => [url, ''] as const),
  ]);
  const expand = (text: string) => text.replaceAll(shortLink, (url) => asString(links.get(url)) ?? url).trim();
  const [text, visible] = [expand(note?.text ?? short), expand(short)];
  // A quote is a tweet that ends with the URL of another. A note may lack that URL.
  const quote = [text, visible].map((each) => linkedTweet.exec(each)).find((found) => found && found[1] !== id);
  const media = parseMedia(id, extended ?? entities, folder);
  const leftOut = tweet['deleted_at']
    ? skipReasons.deleted
    : (tweet['community_id_str'] ?? tweet['community_id'])
      ? skipReasons.community
      : undefined;
  const replyTo = asString(tweet['in_reply_to_status_id_str'] ?? tweet['in_reply_to_status_id']);
  return {
    id,
    text: quote && !text.includes(quote[0]) ? `${text} ${quote[0]}` : text,
    time,
    ...media,
    ...(leftOut && { leftOut }),
    ...(note && { isLongTweet: true }),
    ...(versionsOf(tweet).indexOf(id) > 0 && { editedAt: time }),
    ...(quote && { quotes: quote[1]! }),
    ...(replyTo && { replyTo }),
    ...(media.images && tweet['possibly_sensitive'] === true && { details: { sensitive: true } }),
  };
}

/** The ids of all versions of a tweet, oldest first. */
export function versionsOf({ edit_info: info }: JsonRecord): string[] {
  const ids = getRecord(info, 'edit', 'editControlInitial')['editTweetIds'] ?? getRecord(info, 'initial')['editTweetIds'];
  return Array.isArray(ids) ? ids.slice(-versionsMax).filter((id) => typeof id === 'string') : [];
}

/** A file is named after its tweet and the end of its URL. For a video, the archive has the variant with the highest bit rate. */
function parseMedia(id: string, entities: unknown, { names }: Folder): PostImages {
  const folder = names.includes('tweet_media') ? 'tweet_media' : 'tweets_media';
  return toPostImages(
    getRecords(entities, 'media').flatMap(
      ({ type, media_url_https: secure, media_url: plain, ext_alt_text: description, video_info: video }) => {
        const [best] = getRecords(video, 'variants').toSorted((a, b) => Number(b['bitrate'] ?? -1) - Number(a['bitrate'] ?? -1));
        const file = asString(best?.['url'] ?? secure ?? plain)
          ?.replace(/\?.*/, '')
          .split('/')
          .at(-1);
        return file === undefined ? [] : { name: type === 'photo' || best ? `${folder}/${id}-${file}` : undefined, description };
      },
    ),
  );
}
