import type { UserId } from '../../../events/ids.ts';
import { MediaRefused } from '../../../media/picture.ts';
import type { Picture } from '../../../network/media/picture.ts';
import type { PostId } from '../../../network/posts/events.ts';
import type { Progress } from '../../control/protocol.ts';
import { pictureAlone } from '../archive/archived-post.ts';
import type { LinkedPost } from '../linked-posts.ts';
import type { LeftOut, PostsFile } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { FileUser } from '../users.ts';
import { findPicture } from './files.ts';
import type { Intake } from './intake.ts';

// A picture is decoded twice: to check it before anything is written, and to store it right before its post is sent. So an import needs no
// room for all of them, and one that is interrupted leaves the sweeper only those of the posts that were under way.

type Posts = AsyncIterable<readonly LinkedPost[]>;

interface Context {
  readonly intake: Intake | undefined;
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}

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
    const lines = await this.#findNew(posts);
    if (intake === undefined) return this.#without(new Set(lines.keys()), 'pictures, since this node has no STARLING_MEDIA or no database');

    const refused = new Set<string>();
    const attempt = (name: string, work: Promise<unknown>) =>
      work.catch((error: unknown) => {
        const isOfFile = error instanceof MediaRefused && error.code !== 'media-unavailable';
        if (!isOfFile || file.format !== 'archive') throw this.#failure(error, name, lines.get(name));
        refused.add(name);
      });
    // A wrong name is told at once, not after minutes of decoding.
    for (const name of lines.keys()) if (!signal.aborted) await attempt(name, findPicture(file.path, name));
    const names = [...lines.keys()].filter((name) => !refused.has(name));
    for (const [at, name] of names.entries()) {
      signal.throwIfAborted();
      await attempt(name, findPicture(file.path, name).then(intake.check));
      report({ phase: 'checking the pictures', done: at + 1, total: names.length, unit: 'pictures' });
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

  async #take({ pictures = [], line }: LinkedPost, owner: UserId): Promise<Picture[]> {
    const media: Picture[] = [];
    for (const { name, ...caption } of pictures) {
      this.#context.signal.throwIfAborted();
      try {
        media.push(await this.#context.intake!.take(owner, await findPicture(this.#file.path, name), caption));
      } catch (error) {
        throw this.#failure(error, name, line);
      }
    }
    this.stored += media.length;
    return media;
  }

  /** The pictures of posts that are not written yet, each with the first line that names it. */
  async #findNew(posts: Posts): Promise<ReadonlyMap<string, number | undefined>> {
    const lines = new Map<string, number | undefined>();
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
        for (const { name } of pictures) if (!lines.has(name)) lines.set(name, line);
    }
    this.leftOut.push({ what: 'pictures of posts that were imported without them before', count: tooLate });
    return lines;
  }

  #without(names: ReadonlySet<string>, what: string): PostsFile {
    const file = this.#file;
    if (file.format !== 'archive') return file;
    const posts = file.posts
      .map((post) => ({ ...post, pictures: post.pictures?.filter(({ name }) => !names.has(name)) ?? [] }))
      .filter(({ text, pictures }) => text !== '' || pictures.length > 0);
    this.leftOut.push({ what, count: names.size }, { what: pictureAlone, count: file.posts.length - posts.length });
    return { ...file, posts };
  }

  #failure(cause: unknown, name: string, line: number | undefined): unknown {
    if (!(cause instanceof MediaRefused)) return cause;
    return new ImportFileError(this.#file.path, line, `${JSON.stringify(name)}: ${cause.message}`, { cause });
  }
}
