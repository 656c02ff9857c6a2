// The website uses this file too, so that it treats a file as the server will. Each pattern matches the first bytes, read as Latin-1.

/** How much of a file the patterns need. */
export const signatureBytes = 32;

export const clipSignatures = [
  // HEIC, AVIF and Canon's raw images use the same container as MP4.
  /^.{4}ftyp(?!avi[fs]|he[iv].|m[is]f.|crx )/s,
  /^.{4}(moov|mdat|wide)/s,
  /^.E\xdf\xa3/s,
  /^(OggS|fLaC|ID3|RIFF.{4}WAVE)/s,
  // The header of an MP3 or AAC frame.
  /^\xff[\xe2\xe3\xf0-\xf3\xf8-\xfb]/,
];
export const playlistSignature = /^(\xef\xbb\xbf)?\s*(#EXTM3U|ffconcat|\[playlist\])/i;
/** AVI, Flash Video, Windows Media, AIFF, MPEG program streams, and MPEG transport streams, whose packets camcorders prefix with 4 bytes. */
export const unsupportedClipSignature = /^(RIFF.{4}AVI |FLV|0&\xb2u|FORM.{4}AIF|\0\0.\xba|(?!RIFF|\xff\xd8)(.{4})?G@[^ -\xff])/s;
