import { limits } from '../../../../config/limits.ts';
import { isVisible } from '../../../../text/visible-text.ts';
import type { PostDetails } from '../../../content/posts/details.ts';
import type { QuotePolicy } from '../../../model/values/quote-policy.ts';
import type { RemoteContent } from '../../../model/values/remote.ts';
import { documentOf, hasType, haveSameOrigin, listOf, uriOf, urisOf, type Document } from '../document.ts';
import { readAttachments } from './attachments.ts';
import { readAudience, readQuotePolicy, type Audience } from './audience.ts';
import { readEmojis } from './images.ts';
import { readOptions } from './note-options.ts';
import { isShortPost, readNoteText, tagsOf, readLocalNames } from './note-text.ts';
import { readPoll, type RemotePoll } from './poll.ts';
import { readPageUrl, readTime } from './text.ts';
import { readInteractionPolicy, type StatedPolicy } from './interaction-policy.ts';
import type { ResolvedName } from '../../../model/values/resolved-names.ts';

/** A remote post or direct message, within the limits for remote content. Its references are still URIs. */
export interface Note {
  readonly authorUri: string;
  readonly audience: Audience;
  readonly text: string;
  readonly details: Pick<PostDetails, 'contentWarning' | 'sensitive' | 'language' | 'media'> & { readonly remote: RemoteContent };
  /** The actors whom it mentions and may be shown to. For a direct message, these are its recipients. */
  readonly addressees: readonly string[];
  /** The actors on its own server whom a direct message mentions. Misskey does not address those, whether or not they receive it. */
  readonly mentionedAtHome?: readonly string[];
  /** The names that its Mention tags give to local users, unless they are the keys. */
  readonly localNames?: readonly ResolvedName[];
  readonly parentUri: string | undefined;
  readonly quotedUri: string | undefined;
  readonly quotePolicy: QuotePolicy;
  readonly question: RemotePoll | undefined;
  /** Set if it quotes by the rules of FEP-044f. `uri` is the authorization that it claims. */
  readonly quoteApproval?: { readonly uri: string | undefined };
  /** The approval by the parent's author that a reply claims. */
  readonly replyApprovalUri?: string | undefined;
  readonly interactionPolicy?: StatedPolicy;
  /** Its `audience`, which is the group to which it was posted. */
  readonly groupUri?: string | undefined;
  /** It was fetched from its server, and not part of an activity. */
  readonly isFetched?: true;
}

interface ReadOptions {
  /** This server's origin. */
  readonly origin: string;
  /** The author's followers collection. */
  readonly followersUri: string | null;
  readonly now: number;
}

export function isPost(document: Document): boolean {
  return isShortPost(document) || hasType(document, 'Article', 'Page', 'Video', 'Audio', 'Image', 'Event');
}

/** Returns undefined unless the author is on the post's own server. PeerTube also lists the channel. */
export function readAuthor(document: Document): string | undefined {
  const authors = listOf(document['attributedTo'] ?? document['actor']);
  const [uri, author] = [uriOf(document['id']), uriOf(authors.find((each) => !hasType(documentOf(each), 'Group')) ?? authors)];
  return uri && author && haveSameOrigin(uri, author) ? author : undefined;
}

export function readNote(document: Document, { origin, followersUri, now }: ReadOptions): Note | undefined {
  const [uri, authorUri] = [uriOf(document['id']), readAuthor(document)];
  if (uri === undefined || authorUri === undefined || !isPost(document)) return undefined;
  const [remote, audience, question] = [readOrigin(document, uri, now), readAudience(document, followersUri), readPoll(document, now)];
  const { media, links } = readAttachments(document, uri);
  const isIncomplete = !isShortPost(document) || (hasType(document, 'Question') && (!question || audience === 'direct'));
  // Direct messages have no polls here.
  const options = audience === 'direct' && question ? question.poll.options.map((option) => `• ${option}`) : [];
  const text = readNoteText(document, origin, isIncomplete ? [...links, remote.url] : links, options.join('\n'));
  const localNames = readLocalNames(document, origin);
  return {
    authorUri,
    audience,
    text: isVisible(text) || media.length > 0 ? text : remote.url,
    details: { ...readOptions(document), ...(media.length > 0 && { media }), remote },
    addressees: readAddressees(document, audience).filter((each) => each !== authorUri),
    ...(audience === 'direct' && { mentionedAtHome: readMentioned(document).filter((each) => haveSameOrigin(each, uri)) }),
    ...(localNames.length > 0 && { localNames }),
    parentUri: uriOf(document['inReplyTo']),
    quotedUri: uriOf(document['quote'] ?? document['quoteUrl'] ?? document['quoteUri'] ?? document['_misskey_quote']),
    quotePolicy: readQuotePolicy(document, followersUri),
    question,
    ...(Boolean(document['quote'] ?? document['quoteAuthorization']) && { quoteApproval: { uri: uriOf(document['quoteAuthorization']) } }),
    groupUri: uriOf(document['audience']),
    replyApprovalUri: uriOf(document['replyAuthorization'] ?? document['approvedBy']),
    interactionPolicy: readInteractionPolicy(document, audience, followersUri),
  };
}

function readOrigin(document: Document, uri: string, now: number): RemoteContent {
  const [publishedAt = now, updatedAt, emojis] = [
    readTime(document['published']),
    readTime(document['updated']),
    readEmojis(document, uri),
  ];
  return {
    uri,
    url: readPageUrl(document, uri),
    publishedAt: Math.min(publishedAt, now),
    ...(updatedAt !== undefined && { updatedAt }),
    ...(emojis.length > 0 && { emojis }),
  };
}

const firstUris = (values: readonly unknown[]): string[] => [...new Set(urisOf(values.slice(0, limits.remoteMentionsMax)))];

const readMentioned = (document: Document): string[] => firstUris(tagsOf(document, 'Mention').map(({ href }) => href));

/** A mention gives access to a restricted post, so it counts there only if the user is also addressed. */
function readAddressees(document: Document, audience: Audience): string[] {
  const addressed = firstUris([...listOf(document['to']), ...listOf(document['cc'])]);
  if (audience === 'direct') return addressed;
  const mentioned = readMentioned(document);
  return audience === 'followers' ? mentioned.filter((each) => addressed.includes(each)) : mentioned;
}
