import { dirname } from 'node:path';
import type { UserId } from '../../../events/ids.ts';
import { MediaRefused } from '../../../media/image.ts';
import type { Image } from '../../../network/model/image.ts';
import type { PostId } from '../../../network/model/post-id.ts';
import { isVisible } from '../../../text/visible-text.ts';
import type { Progress } from '../../jobs/context.ts';
import { reasons } from '../archive/archived-post.ts';
import { type LeftOut, leftOutItem } from '../left-out.ts';
import type { LinkedPost } from '../linked-posts.ts';
import type { PostsFile } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import type { FileUser } from '../users.ts';
import { findPicture, type NamedPicture } from './files.ts';
import type { Intake } from './intake.ts';

// A picture is decoded twice: to check it before anything is written, and to store it right before its post is sent. So an import needs no
// room for all of them, and one that is interrupted leaves the sweeper only those of the posts that were under way.

type Posts = AsyncIterable<readonly LinkedPost[]>;

interface Context {
  readonly intake: Intake | undefined;
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}

type LocatedPicture = NamedPicture & { readonly line: number | undefined };

/** Two archives may use the same name. */
const keyOf = ({ folder, name }: NamedPicture): string => (folder ? `${folder.path}/${name}` : name);

const noPlace = 'import through a running gateway (--data), or set STARLING_MEDIA and DATABASE_URL as the gateways have them';

/** The pictures of one posts file. */
export class PictureImport {
  readonly leftOut: LeftOut[] = [];
  /** Posts with pictures that an earlier import has written. Their files are not read. */
  readonly written = new Set<PostId>();
  stored = 0;
  readonly #file: PostsFile;
  readonly #context: Context;

  constructor(file: PostsFile, context: Context) {
    this.#file = file;
    this.#context = context;
  }

  /** Returns the file; an archive without what cannot be taken, since nobody can mend it. @throws {ImportFileError} */
  async check(posts: Posts): Promise<PostsFile> {
    const file = this.#file;
    const { intake, signal, report } = this.#context;
    if (intake === undefined && file.format !== 'archive')
      throw new ImportFileError(file.path, undefined, `names pictures, and this node has no place for them: ${noPlace}`);
    const pictures = await this.#findNew(posts);
    if (intake === undefined)
      return this.#without(new Set(pictures.keys()), 'pictures, since this node has no STARLING_MEDIA or no database');

    const refused = new Set<string>();
    const attempt = (picture: LocatedPicture, work: Promise<unknown>) =>
      work.catch((error: unknown) => {
        const isOfFile = error instanceof MediaRefused && error.code !== 'media-unavailable';
        if (!isOfFile || file.format !== 'archive') throw this.#failure(error, picture.name, picture.line);
        refused.add(keyOf(picture));
      });
    // A wrong name is told at once, not after minutes of decoding.
    for (const picture of pictures.values()) if (!signal.aborted) await attempt(picture, this.#find(picture));
    const found = [...pictures.values()].filter((picture) => !refused.has(keyOf(picture)));
    for (const [at, picture] of found.entries()) {
      signal.throwIfAborted();
      await attempt(picture, this.#find(picture).then(intake.check));
      report({ phase: 'checking the pictures', done: at + 1, total: found.length, unit: 'pictures' });
    }
    return this.#without(refused, 'pictures that the archive lacks, or that are damaged or too large');
  }

  /** Gives each post its pictures. `ownerOf`: undefined for who is away. */
  async *store(posts: Posts, ownerOf: (author: FileUser) => UserId | undefined): Posts {
    for await (const batch of posts) {
      let ready: LinkedPost[] = [];
      for (const post of batch) {
        const owner = post.pictures?.length && !this.written.has(post.postId) && ownerOf(post.author);
        if (!owner) ready.push(post);
        else {
          yield [...ready, { ...post, details: { ...post.details, media: await this.#take(post, owner) } }];
          ready = [];
        }
      }
      yield ready;
    }
  }

  async #take({ pictures = [], line }: LinkedPost, owner: UserId): Promise<Image[]> {
    const media: Image[] = [];
    for (const picture of pictures) {
      const { name, folder: _, ...caption } = picture;
      this.#context.signal.throwIfAborted();
      try {
        media.push(await this.#context.intake!.take(owner, await this.#find(picture), caption));
      } catch (error) {
        throw this.#failure(error, name, line);
      }
    }
    this.stored += media.length;
    return media;
  }

  /** The pictures of posts that are not written yet, each with the first line that names it. */
  async #findNew(posts: Posts): Promise<ReadonlyMap<string, LocatedPicture>> {
    const found = new Map<string, LocatedPicture>();
    let tooLate = 0;
    for await (const batch of posts) {
      this.#context.signal.throwIfAborted();
      const unwritten = new Map(batch.filter(({ pictures }) => pictures?.length).map((post) => [post.postId, post]));
      for (const { id, hasPictures } of (await this.#context.intake?.findWritten([...unwritten.keys()])) ?? []) {
        if (!hasPictures) tooLate += unwritten.get(id)!.pictures!.length;
        this.written.add(id);
        unwritten.delete(id);
      }
      for (const { pictures = [], line } of unwritten.values())
        for (const picture of pictures) if (!found.has(keyOf(picture))) found.set(keyOf(picture), { ...picture, line });
    }
    this.leftOut.push({ what: 'pictures of posts that were imported without them before', count: tooLate });
    return found;
  }

  #find({ folder, name }: NamedPicture): Promise<InputFile> {
    return folder ? folder.findPicture(name) : findPicture(dirname(this.#file.path), name);
  }

  #without(keys: ReadonlySet<string>, what: string): PostsFile {
    const file = this.#file;
    if (file.format !== 'archive' || keys.size === 0) return file;
    const posts = file.posts.map((post) => ({ ...post, pictures: post.pictures?.filter((picture) => !keys.has(keyOf(picture))) ?? [] }));
    const empty = new Set(posts.filter(({ text, pictures }) => !isVisible(text) && pictures.length === 0));
    for (const key of keys) this.leftOut.push(leftOutItem(what, key));
    for (const { url, id } of empty) this.leftOut.push(leftOutItem(reasons.mediaOnly, url ?? id));
    return { ...file, posts: posts.filter((post) => !empty.has(post)), omitted: [...file.omitted, ...empty] };
  }

  #failure(cause: unknown, name: string, line: number | undefined): unknown {
    if (!(cause instanceof MediaRefused)) return cause;
    return new ImportFileError(this.#file.path, line, `${JSON.stringify(name)}: ${cause.message}`, { cause });
  }
}
