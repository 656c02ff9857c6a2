// The video and audio formats that are served as another server sent them. Browsers and apps can play each, and none can contain a script.

/** Each pattern matches the first bytes of a file, read as Latin-1. */
const signatures = [
  ['audio/mp4', /^.{4}ftypM4[AB] /s],
  // HEIC, AVIF and Canon's raw images use the same container.
  ['video/mp4', /^.{4}ftyp(?!avi[fs]|he[iv].|m[is]f.|crx )/s],
  ['video/webm', /^.E\xdf\xa3/s],
  ['video/ogg', /^OggS.*\x80theora/s],
  ['audio/ogg', /^OggS/],
  ['audio/flac', /^fLaC/],
  ['audio/wav', /^RIFF.{4}WAVE/s],
  ['audio/aac', /^\xff[\xf0\xf1\xf8\xf9]/],
  ['audio/mpeg', /^(?:ID3|\xff[\xe2\xe3\xf2\xf3\xfa\xfb])/],
] as const;

export type PlayableType = (typeof signatures)[number][0];

/** How much of a file `playableTypeOf` needs. */
export const playableSignatureBytes = 64;

export function playableTypeOf(start: Buffer): PlayableType | undefined {
  const text = start.toString('latin1', 0, playableSignatureBytes);
  return signatures.find(([, signature]) => signature.test(text))?.[0];
}

export const playableExtensions = {
  video: ['mp4', 'm4v', 'mov', 'webm', 'ogv'],
  audio: ['m4a', 'mp3', 'aac', 'ogg', 'oga', 'opus', 'flac', 'wav'],
} as const;

export type PlayableExtension = (typeof playableExtensions)['video' | 'audio'][number];

/** Matches the types under which other servers announce these formats. */
export const playableMediaType =
  /^(?:video\/(?:mp4|x-m4v|quicktime|webm|ogg)|audio\/(?:x-)?(?:mp4|m4a|mpeg|mp3|aac|ogg|opus|webm|flac|wave?))\b/i;
