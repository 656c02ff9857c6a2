import { setImmediate as nextTurn } from 'node:timers/promises';
import { isStorable } from '../../actors/decider.ts';
import { importedTextRejection, postTextRejection } from '../../network/content/posts/text-rules.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import { textParts } from '../../text/text-parts.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import { hasValidWarning } from '../post-details.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { type FileUser, handleOf, quote } from '../users.ts';
import { type Archive, type ArchivedPost, asFollowersOnly, skipReasons, withinMediaLimit } from './archived-post.ts';
import type { CheckContext } from '../user-index.ts';
import { unknownServer } from '../people/origin.ts';
import { compareIds } from '../links.ts';
import { indexByUsername, type Site } from '../people/site-id.ts';

export interface AudienceOptions {
  readonly followersOnly?: boolean | undefined;
  /** The operator or the owner says that the tweets were public, unless the archive shows otherwise. */
  readonly wasPublic?: boolean | undefined;
}

export interface OwnedArchive extends Archive {
  /** The local user that the archive is imported for. */
  readonly owner: FileUser;
}

type FindArchive = (username: string, site: Site) => OwnedArchive | undefined;
type Sources = ReadonlyMap<string, { readonly post: ArchivedPost; readonly archive: OwnedArchive }>;

/** Yield to the event loop regularly, because the node may be serving requests. */
const postsPerTurn = 512;

/**
 * Combines archives into one list of valid posts, oldest first.
 * @throws {ImportFileError}
 */
export async function mergeArchives(
  path: string,
  archives: readonly OwnedArchive[],
  { followersOnly = false, wasPublic = false }: AudienceOptions,
  { postLength, mediaPerPost }: Pick<CheckContext, 'postLength' | 'mediaPerPost'> = {},
): Promise<PostsArchive> {
  // Statuses by many authors are treated as seed data, like a table, and not as personal history.
  const isHistory = archives.length === 1 || archives.every(({ network }) => network !== 'api');
  const findArchive = indexByUsername(archives, ({ username }) => username?.toLowerCase());
  const sources = indexPostsById(archives);
  const [posts, omitted]: [ArchivePost[], ArchivePost[]] = [[], []];
  const leftOut: Skipped[] = [];
  for (const archive of archives) {
    const { owner: author, folder } = archive;
    for (const [index, original] of archive.posts.entries()) {
      if (index % postsPerTurn === 0) await nextTurn();
      // Pages that were saved from an API may overlap.
      if (original.id !== '' && sources.get(original.id)!.post !== original) continue;
      const isPresumedPrivate = original.lacksAudience === true && !wasPublic && !followersOnly;
      const narrowed = followersOnly || isPresumedPrivate ? asFollowersOnly(original) : original;
      const { lost = [], ...linked } = withCheckedLinks(withinMediaLimit(narrowed, mediaPerPost), archive, sources);
      const { details, images, ...rest } = linked;
      // Users who move between Starling servers keep their handles, so their mentions stay local. Followers-only posts are excluded,
      // because a mention grants access to them.
      const keepsMentions = archive.network === 'starling' && isPublicOrUnlisted(details);
      const post: ArchivePost = {
        ...rest,
        author,
        key: linked.id,
        ...(isPresumedPrivate && { isPresumedPrivate }),
        text: keepsMentions ? linked.text : qualifyMentions(linked.text, archive, findArchive),
        ...(details && Object.keys(details).length > 0 && { details }),
        ...(images && { images: images.map((image) => ({ ...image, folder })) }),
      };
      const reason = post.leftOut ?? findSkipReason(post, isHistory, postLength);
      for (const what of reason === undefined ? lost : [reason]) leftOut.push(skippedItem(what, post.url ?? post.id));
      (reason === undefined ? posts : omitted).push(post);
    }
  }
  return {
    path,
    format: 'archive',
    isHistory,
    posts: posts.toSorted((one, other) => one.time! - other.time! || compareIds(one.id, other.id)),
    omitted,
    accounts: archives.map(({ account, owner, folder, network, server, siteId, accountId, username }) => ({
      ...account,
      ...(followersOnly && { locked: true }),
      profile:
        network === 'starling'
          ? account.profile
          : {
              ...account.profile,
              bio: qualifyMentions(account.profile.bio, { server }, findArchive),
              fields: (account.profile.fields ?? []).map(({ name, value }) => ({
                name,
                value: qualifyMentions(value, { server }, findArchive),
              })),
            },
      owner,
      folder,
      network,
      server,
      siteId,
      accountId,
      formerName: username?.toLowerCase(),
    })),
    leftOut: [...leftOut, ...archives.flatMap((archive) => archive.leftOut)],
  };
}

function indexPostsById(archives: readonly OwnedArchive[]): Sources {
  const sources = new Map<string, { post: ArchivedPost; archive: OwnedArchive }>();
  for (const archive of archives) {
    for (const post of archive.posts) {
      const other = sources.get(post.id)?.archive ?? archive;
      if (other !== archive)
        throw new ImportFileError(
          archive.folder.path,
          undefined,
          `both ${other.owner} and ${archive.owner} claim the post ${quote(post.id)}`,
        );
      if (post.id !== '') sources.set(post.id, { post, archive });
    }
  }
  return sources;
}

function withCheckedLinks(post: ArchivedPost, { folder }: OwnedArchive, sources: Sources): ArchivedPost {
  const { replyTo = '', quotes = '', quoteUrl, text, lost = [] } = post;
  // The parent's author can read a followers-only reply. Any archive can claim any post id, so the link is kept only if the parent's id
  // contains that archive's username.
  const parent = sources.get(replyTo)?.archive;
  const isUnproven =
    parent &&
    parent.folder !== folder &&
    !isPublicOrUnlisted(post.details) &&
    /\/(?:@|users\/)(\w+)\//.exec(replyTo)?.[1] !== parent.username;
  const lacksQuoted = quotes !== '' && (!sources.has(quotes) || sources.get(quotes)!.post.leftOut !== undefined);
  return {
    ...post,
    ...(isUnproven && { replyTo: '' }),
    ...(lacksQuoted && quoteUrl && !text.includes(quoteUrl) && { text: `${text}\n\n${quoteUrl}`.trim() }),
    ...(lacksQuoted && quoteUrl === null && { lost: [...lost, 'links to quoted posts, whose URL the file does not contain'] }),
  };
}

/** The local `@ben` may be somebody else, so a mention stays local only if that person's archive is part of the import. */
function qualifyMentions(text: string, site: Site, findArchive: FindArchive): string {
  if (!/[@\uff20]/.test(text)) return text;
  const host = site.server ?? unknownServer;
  return textParts(text)
    .map((part) => {
      if (part.type !== 'mention') return part.text;
      const owner = findArchive(part.handle, site)?.owner;
      if (owner === undefined) return `${part.text.normalize('NFKC')}@${host}`;
      const local = handleOf(owner);
      return local === part.handle ? part.text : `@${local}`;
    })
    .join('');
}

function findSkipReason({ text, details, images }: ArchivePost, isHistory: boolean, postLength: number | undefined): string | undefined {
  const rejection = isHistory ? importedTextRejection(text) : postTextRejection(text, postLength);
  if (rejection === 'post-too-long') return skipReasons.tooLong;
  if (!isStorable(text) || !hasValidWarning(details)) return skipReasons.unreadable;
  return rejection === 'post-empty' && !images ? skipReasons.mediaOnly : undefined;
}
