import { serverMessage } from '../../i18n/server-message.ts';
import { MediaError } from '../image.ts';
import { clipSignatures, playlistSignature, signatureBytes, unsupportedClipSignature } from '../signatures.ts';
import { clipUnsupported } from './errors.ts';

// A clip is a video or audio file. This file lists the formats that uploads can have.

export const videoTypes = ['video/mp4', 'video/quicktime', 'video/webm', 'video/x-matroska', 'video/x-m4v', 'video/3gpp', 'video/ogg'];
export const audioTypes = 'mpeg mp3 mp4 m4a x-m4a aac ogg opus webm wav wave x-wav flac x-flac 3gpp'
  .split(' ')
  .map((name) => `audio/${name}`);

/** Of these, only `mov` can refer to other files, and ffmpeg ignores such references unless it is given `enable_drefs`. */
export const demuxers = ['mov', 'matroska', 'ogg', 'wav', 'flac', 'mp3', 'aac'];

export const videoCodecs = ['h264', 'hevc', 'vp8', 'vp9', 'av1', 'mpeg4', 'h263', 'prores', 'theora', 'mjpeg'];
const pcmCodecs = 'u8 s16le s16be s24le s24be s32le f32le f64le alaw mulaw'.split(' ').map((name) => `pcm_${name}`);
/** Voice recorders and voicemail use these, mostly in WAV files. */
const voiceCodecs = ['amr_nb', 'amr_wb', 'adpcm_ms', 'adpcm_ima_wav', 'adpcm_ima_qt', 'gsm_ms'];
export const audioCodecs = ['aac', 'mp3', 'opus', 'vorbis', 'flac', 'alac', 'ac3', 'eac3', ...voiceCodecs, ...pcmCodecs];
export const coverCodecs = ['mjpeg', 'png'];

/** These decoders are not named after their codec. */
const otherDecoders = ['libdav1d', 'libaom-av1', 'mp3float', 'amrnb', 'amrwb'];
/** Subtitles are dropped, but they are common, and ffprobe writes its full report only if it can open a decoder for every track. */
const subtitleDecoders = ['mov_text', 'srt', 'subrip', 'ssa', 'ass', 'webvtt', 'text', 'cc_dec'];
export const decoders = [...videoCodecs, ...audioCodecs, ...otherDecoders, ...subtitleDecoders, ...coverCodecs];

/**
 * Tells a clip from an image by its first bytes.
 * @throws {MediaError} for a playlist or an unsupported container.
 */
export function isClip(start: Buffer): boolean {
  const text = start.toString('latin1', 0, signatureBytes);
  if (clipSignatures.some((signature) => signature.test(text))) return true;
  if (playlistSignature.test(text)) throw new MediaError('media-type-unsupported', serverMessage('error.clipIsPlaylist'));
  if (unsupportedClipSignature.test(text)) throw clipUnsupported();
  return false;
}
