import { serverMessage } from '../i18n/server-message.ts';
import { MediaError } from './image.ts';

/** Unsupported formats that users often upload. Each pattern matches the first bytes of the file, read as Latin-1. */
const signatures: Readonly<Record<string, RegExp>> = {
  TIFF: /^(II[*+]\0|MM\0[*+])/,
  BMP: /^BM.{4}\0{4}/s,
  'JPEG XL': /^(\xff\n|.{4}JXL )/s,
  SVG: /<svg[\s>]/,
  PDF: /^%PDF-/,
  MP4: /^.{4}ftyp(iso.|mp4.|avc1|M4V )/s,
  QuickTime: /^.{4}ftypqt/s,
  WebM: /^.E\xdf\xa3/s,
};

/** Explains why a file could not be decoded. */
export function unreadableFileError(file: Buffer): MediaError {
  const start = file.toString('latin1', 0, 512);
  if (start.startsWith('ftypavis', 4)) return new MediaError('media-type-unsupported', serverMessage('error.animatedAvifUnsupported'));
  const format = Object.keys(signatures).find((name) => signatures[name]!.test(start));
  if (format === undefined) return new MediaError('media-unreadable');
  return new MediaError('media-type-unsupported', serverMessage('error.formatUnsupported', { format }));
}
