import { hash } from 'node:crypto';
import { limits } from '../../../../config/limits.ts';
import { isFocus, remoteImageIdPrefix, type Image } from '../../../model/values/image.ts';
import { assumedSize } from '../../../model/values/remote-file.ts';
import type { CustomEmoji } from '../../../model/values/remote.ts';
import { documentOf, documentsOf, hasType, listOf, stringOf, uriOf, type Document } from '../document.ts';
import { cleanText } from './text.ts';

/** A plain gray. An empty blurhash would mark the image as erased. */
const neutralBlurhash = '00JRdV';
const sideMax = 30_000;

/**
 * Reads an attachment, an icon or a header image, unless it is another kind of file. Nothing is downloaded.
 * @param shownBy The URI of the post or actor. It makes the id unique, so that access to an image depends on one post alone.
 */
export function readImage(value: unknown, shownBy: string): Image | undefined {
  const document = findWidest(documentsOf(value)) ?? { type: 'Image', url: value };
  const source = readFileUrl(document);
  return source !== undefined && isImageDocument(document, source) ? describeFile(document, source, shownBy) : undefined;
}

/** Reads what images, videos and audio files have in common. */
export function describeFile(document: Document, source: string, shownBy: string): Image {
  const { width, height, blurhash } = document;
  const description = cleanText(document['summary'] || document['name'], limits.mediaDescriptionGraphemesMax);
  const [x, y] = listOf(document['focalPoint']) as [number, number];
  return {
    id: remoteImageIdPrefix + hash('sha256', `${shownBy} ${source}`).slice(0, 32 - remoteImageIdPrefix.length),
    ...(isSide(width) && isSide(height) ? { width, height } : assumedSize),
    animated: document['mediaType'] === 'image/gif',
    blurhash: isBlurhash(blurhash) ? blurhash : neutralBlurhash,
    ...(description && { description }),
    ...(isFocus({ x, y }) && { focus: { x, y } }),
    source,
  };
}

/** PeerTube lists an avatar in several sizes, starting with the smallest. */
const findWidest = (sizes: readonly Document[]): Document | undefined => sizes.toSorted((a, b) => widthOf(b) - widthOf(a))[0];

const widthOf = ({ width }: Document): number => (isSide(width) ? width : 0);

export const readFileUrl = (attachment: Document): string | undefined => uriOf(attachment['url'] ?? attachment['href']);

export const mediaTypeOf = (file: Document): string => stringOf(file['mediaType'] ?? documentOf(file['url'])?.['mediaType']) ?? '';

function isImageDocument(document: Document, source: string): boolean {
  const mediaType = mediaTypeOf(document);
  if (mediaType.startsWith('image/')) return !mediaType.includes('svg');
  return hasType(document, 'Image') || /\.(?:avif|gif|jpe?g|png|webp)$/i.test(source);
}

const isSide = (value: unknown): value is number => Number.isInteger(value) && (value as number) > 0 && (value as number) <= sideMax;

const base83 = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~';

/** The first digit encodes the number of components, and decoders throw if the length does not match it. */
function isBlurhash(value: unknown): value is string {
  if (typeof value !== 'string') return false;
  const size = base83.indexOf(value.charAt(0));
  return value.length === 4 + 2 * (Math.floor(size / 9) + 1) * ((size % 9) + 1) && value.split('').every((digit) => base83.includes(digit));
}

export function readEmojis(document: Document, uri: string): CustomEmoji[] {
  const emojis = new Map<string, CustomEmoji>();
  for (const tag of documentsOf(document['tag'])
    .filter((each) => hasType(each, 'Emoji'))
    .slice(0, limits.remoteEmojisMax)) {
    const shortcode = /^:?([\w-]{1,64}):?$/.exec(stringOf(tag['name']) ?? '')?.[1];
    const image = readImage(documentOf(tag['icon'])?.['url'] ?? tag['icon'], uri);
    if (shortcode && image) emojis.set(shortcode, { shortcode, image });
  }
  return [...emojis.values()];
}
