import { dirname } from 'node:path';
import type { UserId } from '../../events/ids.ts';
import { MediaError } from '../../media/image.ts';
import type { Image } from '../../network/model/values/image.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { isVisible } from '../../text/visible-text.ts';
import type { Progress } from '../progress.ts';
import { skipReasons } from '../archive/archived-post.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import type { LinkedPost } from '../linked-posts.ts';
import type { PostsFile } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import type { FileUser } from '../users.ts';
import { findImage, type ImageReference } from './files.ts';
import type { ImageUploader } from './intake.ts';

// Each image is decoded twice: once for validation before anything is written, and again just before its post is sent. The import therefore
// needs no temporary space for all images, and an interruption orphans only the images of posts in flight.

type Posts = AsyncIterable<readonly LinkedPost[]>;

interface Context {
  readonly uploader: ImageUploader | undefined;
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}

type LocatedImage = ImageReference & { readonly line: number | undefined };

/** Two archives may use the same name. */
const keyOf = ({ folder, name }: ImageReference): string => (folder ? `${folder.path}/${name}` : name);

const noStoreAdvice =
  'import through a running gateway (--data), or set STARLING_MEDIA and DATABASE_URL to the values that the gateways use';

/** Imports the images of one posts file. */
export class ImageImport {
  readonly leftOut: Skipped[] = [];
  /** Posts with images that an earlier import already created. Their files are not read. */
  readonly written = new Set<PostId>();
  stored = 0;
  readonly #file: PostsFile;
  readonly #context: Context;

  constructor(file: PostsFile, context: Context) {
    this.#file = file;
    this.#context = context;
  }

  /**
   * Validates all images. An invalid image fails a table, but is dropped from an archive, which the operator cannot fix.
   * @throws {ImportFileError}
   */
  async check(posts: Posts): Promise<PostsFile> {
    const file = this.#file;
    const { uploader, signal, report } = this.#context;
    if (uploader === undefined && file.format !== 'archive')
      throw new ImportFileError(file.path, undefined, `refers to images, but this node has no media store: ${noStoreAdvice}`);
    const images = await this.#findNew(posts);
    if (uploader === undefined)
      return this.#dropImages(file, new Set(images.keys()), 'pictures, since this node has no STARLING_MEDIA or no database');

    const [rejected, needFfmpeg] = [new Set<string>(), new Set<string>()];
    const attempt = (image: LocatedImage, work: Promise<unknown>) =>
      work.catch((error: unknown) => {
        const isFileError = error instanceof MediaError && error.code !== 'media-unavailable';
        if (!isFileError || file.format !== 'archive') throw this.#toImportError(error, image.name, image.line);
        (error.reason.messageId === 'error.clipsDisabled' ? needFfmpeg : rejected).add(keyOf(image));
      });
    // Check all names first, so that a wrong one is not reported only after minutes of decoding.
    for (const image of images.values()) if (!signal.aborted) await attempt(image, this.#find(image));
    const found = [...images.values()].filter((image) => !rejected.has(keyOf(image)));
    for (const [index, image] of found.entries()) {
      signal.throwIfAborted();
      await attempt(image, this.#find(image).then(uploader.check));
      report({ phase: 'checking the pictures', done: index + 1, total: found.length, unit: 'pictures' });
    }
    const rest = this.#dropImages(file, rejected, 'pictures that the archive lacks, or that are damaged or too large');
    return this.#dropImages(rest, needFfmpeg, 'video and audio files, since this node has no ffmpeg');
  }

  /** Stores the images of each post and attaches them. `ownerOf` returns undefined for an inactive user. */
  async *store(posts: Posts, ownerOf: (author: FileUser) => UserId | undefined): Posts {
    for await (const batch of posts) {
      let ready: LinkedPost[] = [];
      for (const post of batch) {
        const owner = post.images?.length && !this.written.has(post.postId) && ownerOf(post.author);
        if (!owner) ready.push(post);
        else {
          yield [...ready, { ...post, details: { ...post.details, media: await this.#storeImages(post, owner) } }];
          ready = [];
        }
      }
      yield ready;
    }
  }

  async #storeImages({ images = [], line }: LinkedPost, owner: UserId): Promise<Image[]> {
    const media: Image[] = [];
    for (const image of images) {
      const { name, folder: _, ...caption } = image;
      this.#context.signal.throwIfAborted();
      try {
        media.push(await this.#context.uploader!.upload(owner, await this.#find(image), caption));
      } catch (error) {
        throw this.#toImportError(error, name, line);
      }
    }
    this.stored += media.length;
    return media;
  }

  /** Returns the images of posts that do not exist yet, each with the first line that refers to it. */
  async #findNew(posts: Posts): Promise<ReadonlyMap<string, LocatedImage>> {
    const found = new Map<string, LocatedImage>();
    let unattachableCount = 0;
    for await (const batch of posts) {
      this.#context.signal.throwIfAborted();
      const unwritten = new Map(batch.filter(({ images }) => images?.length).map((post) => [post.postId, post]));
      for (const { id, hasImages } of (await this.#context.uploader?.findExistingPosts([...unwritten.keys()])) ?? []) {
        if (!hasImages) unattachableCount += unwritten.get(id)!.images!.length;
        this.written.add(id);
        unwritten.delete(id);
      }
      for (const { images = [], line } of unwritten.values())
        for (const image of images) if (!found.has(keyOf(image))) found.set(keyOf(image), { ...image, line });
    }
    this.leftOut.push({ what: 'pictures of posts that were imported without them before', count: unattachableCount });
    return found;
  }

  #find({ folder, name }: ImageReference): Promise<InputFile> {
    return folder ? folder.findImage(name) : findImage(dirname(this.#file.path), name);
  }

  #dropImages(file: PostsFile, keys: ReadonlySet<string>, what: string): PostsFile {
    if (file.format !== 'archive' || keys.size === 0) return file;
    const posts = file.posts.map((post) => ({ ...post, images: post.images?.filter((image) => !keys.has(keyOf(image))) ?? [] }));
    const empty = new Set(posts.filter(({ text, images }) => !isVisible(text) && images.length === 0));
    for (const key of keys) this.leftOut.push(skippedItem(what, key));
    for (const { url, id } of empty) this.leftOut.push(skippedItem(skipReasons.mediaOnly, url ?? id));
    return { ...file, posts: posts.filter((post) => !empty.has(post)), omitted: [...file.omitted, ...empty] };
  }

  #toImportError(cause: unknown, name: string, line: number | undefined): unknown {
    if (!(cause instanceof MediaError)) return cause;
    return new ImportFileError(this.#file.path, line, `${JSON.stringify(name)}: ${cause.message}`, { cause });
  }
}
