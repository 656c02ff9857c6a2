import { open } from 'node:fs/promises';
import type { Measurements } from '../image.ts';

// An MP4 or QuickTime file is a tree of boxes, each of which starts with its size and its type. The index, `moov`, describes the tracks. It
// comes before or after the frames.

interface Box {
  readonly type: string;
  readonly content: Buffer;
}

const boxesMax = 64;
const indexBytesMax = 2 * 2 ** 20;
const sideMax = 30_000;
const durationMsMax = 1e9;

/**
 * Reads an MP4's index without ffmpeg. The file may be incomplete. If it ends before the index does, `missingFrom` is the offset at which
 * the index can start. The result is empty for a damaged file, or for another format.
 */
export async function readMp4Index(path: string): Promise<{ readonly measured?: Measurements; readonly missingFrom?: number }> {
  const file = await open(path);
  async function read(position: number, bytes: number): Promise<Buffer> {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(bytes), 0, bytes, position);
    return buffer.subarray(0, bytesRead);
  }
  try {
    for (let [offset, count] = [0, 0]; count < boxesMax && Number.isSafeInteger(offset); count += 1) {
      const header = await read(offset, 16);
      if (header.length < 16) return { missingFrom: offset };
      const [type, stated] = [header.toString('latin1', 4, 8), header.readUInt32BE()];
      const size = stated === 1 ? Number(header.readBigUInt64BE(8)) : stated;
      if (size < 8 || (count === 0 && type !== 'ftyp') || (type === 'moov' && size > indexBytesMax)) break;
      if (type === 'moov') {
        const index = await read(offset, size);
        return index.length < size ? { missingFrom: offset } : { measured: measure(childrenOf(index.subarray(8))) };
      }
      offset += size;
    }
    return {};
  } finally {
    await file.close();
  }
}

function childrenOf(content: Buffer): Box[] {
  const boxes: Box[] = [];
  for (let offset = 0; offset + 8 <= content.length && boxes.length < boxesMax;) {
    const end = offset + Math.max(8, content.readUInt32BE(offset));
    boxes.push({ type: content.toString('latin1', offset + 4, offset + 8), content: content.subarray(offset + 8, end) });
    offset = end;
  }
  return boxes;
}

const find = (boxes: readonly Box[], type: string): Buffer => boxes.find((box) => box.type === type)?.content ?? Buffer.alloc(0);

function measure(index: readonly Box[]): Measurements {
  const tracks = index.filter(({ type }) => type === 'trak').map(({ content }) => childrenOf(content));
  const kinds = tracks.map((track) => find(childrenOf(find(track, 'mdia')), 'hdlr').toString('latin1', 8, 12));
  const video = tracks[kinds.indexOf('vide')];
  return { ...readDuration(find(index, 'mvhd')), ...(video && { ...readSize(find(video, 'tkhd')), isSilent: !kinds.includes('soun') }) };
}

function readDuration(header: Buffer): Measurements {
  if (header.length < 32) return {};
  const [perSecond, ticks] =
    header[0] === 1 ? [header.readUInt32BE(20), Number(header.readBigUInt64BE(24))] : [header.readUInt32BE(12), header.readUInt32BE(16)];
  const durationMs = Math.round((1_000 * ticks) / perSecond);
  return durationMs > 0 && durationMs <= durationMsMax ? { durationMs } : {};
}

/** The header ends with a matrix and the size. Phones store a portrait video sideways, and rotate it with that matrix. */
function readSize(header: Buffer): Measurements {
  if (header.length < 84) return {};
  const sides = [header.readUInt16BE(header.length - 8), header.readUInt16BE(header.length - 4)];
  const [width = 0, height = 0] = header.readInt32BE(header.length - 44) === 0 ? sides.toReversed() : sides;
  return sides.every((side) => side > 0 && side <= sideMax) ? { width, height } : {};
}
