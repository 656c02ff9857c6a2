import { clipSignatures, signatureBytes, unsupportedClipSignature } from '../../../../src/media/signatures.ts';

const imageSignatures = { jpeg: /^\xff\xd8\xff/, png: /^\x89PNG/, gif: /^GIF8/, webp: /^RIFF.{4}WEBP/s, avif: /^.{4}ftypavi[fs]/s };

/**
 * Corrects a file's type from its first bytes, without copying it. Browsers guess the type from the name, and often leave it empty. A file
 * that is unknown or unreadable keeps its type.
 */
export async function withRealType(file: File): Promise<File> {
  const bytes = await file
    .slice(0, signatureBytes)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  const matches = (signature: RegExp) => signature.test(String.fromCodePoint(...new Uint8Array(bytes)));
  // Only the server needs to know the container, or whether there is a picture.
  if ([...clipSignatures, unsupportedClipSignature].some(matches)) return new File([file], file.name, { type: 'video/unknown' });
  const format = Object.entries(imageSignatures).find(([, signature]) => matches(signature))?.[0];
  return format ? new File([file], file.name, { type: `image/${format}` }) : file;
}
