import { crc32 } from 'node:zlib';
import type { Size } from './image.ts';

// libvips reads only the first frame of an animated PNG. This file splits one into ordinary PNG files and composes their pixels, following the
// chunks acTL, fcTL and fdAT of the PNG specification, third edition.

export interface ApngFrame extends Size {
  readonly left: number;
  readonly top: number;
  readonly delayMs: number;
  /** What happens to the frame's region before the next frame is drawn. */
  readonly dispose: 'keep' | 'clear' | 'restore';
  /** Whether the frame is blended over its region, rather than replacing it. */
  readonly blends: boolean;
  readonly data: Buffer[];
}

export interface Apng extends Size {
  /** 0 means loop forever. */
  readonly plays: number;
  readonly frames: readonly ApngFrame[];
  toPng(frame: ApngFrame): Buffer;
}

const signatureBytes = 8;
const channels = 4;
const colorChunks = new Set(['PLTE', 'tRNS', 'iCCP', 'sRGB', 'gAMA', 'cHRM']);

/**
 * Returns undefined for a still PNG. Stops reading once there are more than `framesMax` frames.
 * @throws {RangeError} if an animation is damaged.
 */
export function parseApng(file: Buffer, framesMax: number): Apng | undefined {
  const header = file.subarray(16, 29);
  const size = { width: header.readUInt32BE(0), height: header.readUInt32BE(4) };
  const colors = new Map<string, Buffer>();
  const frames: ApngFrame[] = [];
  let plays: number | undefined;
  for (const { type, data } of readChunks(file)) {
    if (type === 'IDAT' && plays === undefined) return undefined;
    if (type === 'acTL') plays = data.readUInt32BE(4);
    else if (type === 'fcTL' && frames.push(parseFrame(data, size)) > framesMax) break;
    // Image data before the first frame is a fallback for programs without animation.
    else if (type === 'IDAT' || type === 'fdAT') frames.at(-1)?.data.push(type === 'IDAT' ? data : data.subarray(4));
    else if (colorChunks.has(type)) colors.set(type, chunk(type, data));
  }
  if (plays === undefined || frames.length < 2) return undefined;

  function toPng({ width, height, data }: ApngFrame): Buffer {
    const ownHeader = Buffer.from(header);
    ownHeader.writeUInt32BE(width, 0);
    ownHeader.writeUInt32BE(height, 4);
    const chunks = [chunk('IHDR', ownHeader), ...colors.values(), chunk('IDAT', Buffer.concat(data)), chunk('IEND', Buffer.alloc(0))];
    return Buffer.concat([file.subarray(0, signatureBytes), ...chunks]);
  }
  return { ...size, plays, frames, toPng };
}

/** Returns the RGBA pixels of all frames, one below the other. `decode` turns a PNG file into RGBA pixels. */
export async function composeApng(apng: Apng, decode: (png: Buffer) => Promise<Buffer>): Promise<Buffer> {
  const background = Buffer.alloc(apng.width * apng.height * channels);
  const pages = Buffer.alloc(background.length * apng.frames.length);
  for (const [index, frame] of apng.frames.entries()) {
    const page = pages.subarray(index * background.length);
    background.copy(page);
    const pixels = await decode(apng.toPng(frame));
    const rowBytes = frame.width * channels;
    for (let y = 0; y < frame.height; y++) {
      const at = ((frame.top + y) * apng.width + frame.left) * channels;
      const [source, target] = [pixels.subarray(y * rowBytes, (y + 1) * rowBytes), page.subarray(at, at + rowBytes)];
      if (frame.blends) blendOver(source, target);
      else source.copy(target);
      if (frame.dispose === 'keep') target.copy(background, at);
      if (frame.dispose === 'clear') background.fill(0, at, at + rowBytes);
    }
  }
  return pages;
}

function blendOver(source: Buffer, target: Buffer): void {
  for (let at = 0; at < source.length; at += channels) {
    const above = source[at + 3]!;
    if (above === 0) continue;
    const below = target[at + 3]! * (1 - above / 255);
    for (let color = at; color < at + 3; color++)
      target[color] = Math.round((source[color]! * above + target[color]! * below) / (above + below));
    target[at + 3] = Math.round(above + below);
  }
}

function parseFrame(control: Buffer, canvas: Size): ApngFrame {
  const [width, height] = [control.readUInt32BE(4), control.readUInt32BE(8)];
  const [left, top] = [control.readUInt32BE(12), control.readUInt32BE(16)];
  if (left + width > canvas.width || top + height > canvas.height) throw new RangeError('a frame lies outside the image');
  const delayMs = Math.round((1_000 * control.readUInt16BE(20)) / (control.readUInt16BE(22) || 100));
  const dispose = (['keep', 'clear', 'restore'] as const)[control.readUInt8(24)] ?? 'keep';
  return { width, height, left, top, delayMs, dispose, blends: control.readUInt8(25) === 1, data: [] };
}

function* readChunks(file: Buffer): Generator<{ type: string; data: Buffer }> {
  for (let at = signatureBytes; ;) {
    const [length, type] = [file.readUInt32BE(at), file.toString('latin1', at + 4, at + 8)];
    if (type === 'IEND') return;
    yield { type, data: file.subarray(at + 8, at + 8 + length) };
    at += 12 + length;
  }
}

function chunk(type: string, data: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type, 'latin1'), data, Buffer.alloc(4)]);
  bytes.writeUInt32BE(data.length, 0);
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4);
  return bytes;
}
