import { limits } from '../../../limits.ts';
import { parseCaption } from '../../../network/media/api.ts';
import { type Caption, isFocus } from '../../../network/media/picture.ts';
import type { PicturesOfPost } from '../pictures/columns.ts';
import type { LeftOut, Post } from '../posts-file.ts';
import type { JsonRecord, RecordPath } from '../text/records.ts';

/** A post as an archive has it. The ids are those of the network that it comes from. */
export type ArchivedPost = Omit<Post, 'author' | 'key'> & { readonly id: string };

export interface ArchiveKind {
  /** By how the file begins. */
  readonly begins: (beginning: string) => boolean;
  readonly path: RecordPath;
  /** The post in a record, or what is left out. Undefined for what is none. `beside`: what its folder holds. */
  readonly read: (record: JsonRecord, beside: readonly string[]) => ArchivedPost | LeftOut['what'] | undefined;
  /** The file beside it that says whose archive it is, and where that name is. */
  readonly about: string;
  readonly nameIn: (about: JsonRecord) => string | undefined;
  /** The name that the posts themselves have. */
  readonly nameOf: (record: JsonRecord) => string | undefined;
}

// What is left out, and why. Nobody can mend what another network has handed out.

export const repost = 'reposts, whose posts the archive does not have';
export const pictureAlone = 'posts that are only a picture or a film';
/** Also where half of an emoji was cut off. */
export const tooLong = 'posts that are longer than a post may be here, or damaged';

interface Attachment {
  /** Of its file; undefined for all but pictures. */
  readonly name: string | undefined;
  readonly description: unknown;
  readonly focus?: unknown;
}

export function picturesOf(attachments: readonly Attachment[]): PicturesOfPost {
  const pictures = attachments
    .flatMap((each) => (each.name ? { name: each.name, ...captionOf(each) } : []))
    .slice(0, limits.mediaPerPostMax);
  const otherMedia = attachments.length - pictures.length;
  return { ...(pictures.length > 0 && { pictures }), ...(otherMedia > 0 && { otherMedia }) };
}

/** Other networks allow longer descriptions: those are cut. */
function captionOf({ description, focus }: Attachment): Caption {
  const cut = Array.from(stringOf(description) ?? '')
    .slice(0, limits.mediaDescriptionGraphemesMax)
    .join('');
  try {
    return parseCaption({ description: cut, focus: isFocus(focus) ? (focus as Caption['focus']) : undefined });
  } catch {
    // A damaged description does not cost the picture.
    return {};
  }
}

export function stringOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
