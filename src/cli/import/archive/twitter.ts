import { isRecord } from '../../../json.ts';
import { unescaped } from '../text/markup.ts';
import type { JsonRecord } from '../text/records.ts';
import { whyNoPost } from '../posts-file.ts';
import { type ArchiveKind, pictureAlone, picturesOf, repost, stringOf } from './archived-post.ts';

// `data/tweets.js`, in older archives `tweet.js`: `window.YTD.tweets.part0 = [ { "tweet": { "full_text": … } }, … ]`.

export const twitter: ArchiveKind = {
  begins: (beginning) => /^\s*window\.YTD\./.test(beginning),
  path: '$.*',
  about: 'account.js',
  nameIn: ({ account }) => (isRecord(account) ? stringOf(account['username']) : undefined),
  nameOf: () => undefined,
  read({ tweet }, beside) {
    if (!isRecord(tweet)) return undefined;
    const {
      id_str: id,
      full_text: raw,
      created_at: createdAt,
      in_reply_to_status_id_str: answers,
      entities,
      extended_entities: more,
    } = tweet;
    const time = Date.parse(String(createdAt));
    if (typeof id !== 'string' || typeof raw !== 'string' || Number.isNaN(time)) return undefined;
    // They are cut after 140 characters.
    if (/^RT @\w+:/.test(raw)) return repost;
    const short = withoutPictures(unescaped(raw), [entities, more]).trim();
    const media = mediaOf(id, more ?? entities, beside);
    const isSensitive = media.pictures !== undefined && tweet['possibly_sensitive'] === true;
    if (short === '' && !media.pictures) return pictureAlone;
    const whole = withAddresses(short, entities);
    const text = whyNoPost(whole) === undefined ? whole : short;
    // A quote is a tweet that ends with the address of another.
    const quotes = /https:\/\/(?:twitter|x)\.com\/\w+\/status\/(\d+)(?:\?\S*)?$/.exec(whole)?.[1];
    return {
      id,
      ...(quotes && { quotes }),
      text,
      time,
      ...media,
      ...(isSensitive && { details: { sensitive: true } }),
      ...(typeof answers === 'string' && { answers }),
    };
  },
};

/** A file is named after its tweet and the end of its address. Of films, that address is a still. */
function mediaOf(id: string, entities: unknown, beside: readonly string[]) {
  const folder = beside.includes('tweet_media') ? 'tweet_media' : 'tweets_media';
  return picturesOf(
    listIn(entities, 'media').flatMap(({ type, media_url_https: secure, media_url: plain, ext_alt_text: description }) => {
      const file = stringOf(secure ?? plain)
        ?.split('/')
        .at(-1);
      return file === undefined ? [] : { name: type === 'photo' ? `${folder}/${id}-${file}` : undefined, description };
    }),
  );
}

/** With the links that were shortened, and with names that nobody here has: `@ada` may be somebody else. */
function withAddresses(text: string, entities: unknown): string {
  let whole = text;
  for (const { url, expanded_url: address } of listIn(entities, 'urls'))
    if (typeof url === 'string' && typeof address === 'string') whole = whole.replaceAll(url, () => address);
  const names = new Set(listIn(entities, 'user_mentions').map(({ screen_name: name }) => String(name).toLowerCase()));
  return whole.replace(/(?<![\w@/])@(\w+)(?![\w@])/g, (found, name: string) =>
    names.has(name.toLowerCase()) ? `${found}@twitter.com` : found,
  );
}

function withoutPictures(text: string, entities: readonly unknown[]): string {
  const pictures = entities.flatMap((each) => listIn(each, 'media')).map(({ url }) => String(url));
  return pictures.reduce((rest, url) => rest.replaceAll(url, ''), text);
}

function listIn(entities: unknown, name: string): readonly JsonRecord[] {
  const list = isRecord(entities) ? entities[name] : undefined;
  return Array.isArray(list) ? list.filter(isRecord) : [];
}
