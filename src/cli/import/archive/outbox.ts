import type { PostDetails } from '../../../network/posts/events.ts';
import { pollOfQuestion } from '../../../network/polls/question.ts';
import { isRecord } from '../../../json.ts';
import { textOfHtml } from '../../../network/trackers/sources/mastodon.ts';
import type { JsonRecord } from '../text/records.ts';
import { whyNoPost } from '../posts-file.ts';
import { type ArchiveKind, pictureAlone, picturesOf, repost, stringOf, tooLong } from './archived-post.ts';

// `outbox.json` of Mastodon and others: an OrderedCollection of ActivityPub, with a `Create` for each post and an `Announce` for each repost.

/** How posts for everybody are addressed. */
const everybody = ['https://www.w3.org/ns/activitystreams#Public', 'as:Public', 'Public'];

export const outbox: ArchiveKind = {
  begins: (beginning) => /^\s*\{/.test(beginning) && beginning.includes('"orderedItems"'),
  path: '$.orderedItems.*',
  about: 'actor.json',
  nameIn: ({ preferredUsername }) => stringOf(preferredUsername),
  nameOf: ({ actor }) => /\/(?:users\/|@)(\w+)$/.exec(String(actor))?.[1],
  read({ type, actor, object, published }, beside) {
    if (type === 'Announce') return repost;
    if (type !== 'Create' || !isRecord(object)) return undefined;
    const { id, content, inReplyTo: answers } = object;
    const time = Date.parse(String(object['published'] ?? published));
    if (typeof id !== 'string' || typeof content !== 'string' || Number.isNaN(time)) return undefined;
    const addressees = [object['to'], object['cc']].flat();
    if (!isFor(addressees) && !addressees.includes(`${String(actor)}/followers`)) return 'posts that were for single people';
    const text = textOfHtml(withAddresses(content));
    const media = mediaOf(object, beside);
    if (text === '' && !media.pictures) return pictureAlone;
    const poll = pollOfQuestion(object, time);
    const quotes = stringOf(object['quote'] ?? object['quoteUrl'] ?? object['quoteUri']);
    const details = { ...detailsOf(object), ...(poll && { poll }) };
    if (details.contentWarning !== undefined && whyNoPost(details.contentWarning) !== undefined) return tooLong;
    const editedAt = Date.parse(String(object['updated']));
    return {
      id,
      text,
      time,
      ...(editedAt > time && { editedAt }),
      ...media,
      ...(quotes && { quotes }),
      ...(Object.keys(details).length > 0 && { details }),
      ...(typeof answers === 'string' && { answers }),
    };
  },
};

export function mediaOf({ attachment }: JsonRecord, beside: readonly string[]) {
  // Some servers write their bucket or their own folders before the path that the file has in the archive.
  const prefix = beside.includes('media_attachments') ? /^.*\/(?=media_attachments\/)|^\// : /^\//;
  return picturesOf(
    [attachment]
      .flat()
      .filter(isRecord)
      .map(({ mediaType, url, name: description, focalPoint }) => {
        const [x, y] = [focalPoint].flat();
        return {
          name: String(mediaType).startsWith('image/') ? stringOf(url)?.replace(prefix, '') : undefined,
          description,
          focus: { x, y },
        };
      }),
  );
}

function isFor(addressees: unknown): boolean {
  return [addressees].flat().some((each) => everybody.includes(String(each)));
}

function detailsOf({ summary, sensitive, contentMap, to, cc }: JsonRecord): PostDetails {
  const [language = '', ...others] = isRecord(contentMap) ? Object.keys(contentMap) : [];
  return {
    ...(typeof summary === 'string' && summary.trim() !== '' && { contentWarning: summary.trim() }),
    ...(sensitive === true && { sensitive: true }),
    ...(/^[a-z]{2,3}(?:-\w{2,8}){0,3}$/i.test(language) && others.length === 0 && { language }),
    ...(!isFor(to) && { visibility: isFor(cc) ? 'unlisted' : 'followers' }),
  };
}

/** Mastodon shows `@ada` for somebody of any server, who is another one here. */
function withAddresses(html: string): string {
  return html.replace(/<a\b([^>]*)>(.*?)<\/a>/gs, (link, attributes: string, inner: string) => {
    const name = textOfHtml(inner);
    const host = /\bhref="https?:\/\/([^/"]+)/.exec(attributes)?.[1];
    const isMention = /\bclass="[^"]*\bmention\b/.test(attributes) && /^@\w+$/.test(name);
    return isMention && host !== undefined ? `${name}@${host}` : link;
  });
}
