import type { ScriptedPeer } from './scripted-peer.ts';

function box(type: string, ...contents: readonly Buffer[]): Buffer {
  const whole = Buffer.concat([Buffer.alloc(4), Buffer.from(type), ...contents]);
  whole.writeUInt32BE(whole.length);
  return whole;
}

/** Returns a buffer with 32-bit numbers at the given offsets. */
function numbers(bytes: number, values: Readonly<Record<number, number>>): Buffer {
  const buffer = Buffer.alloc(bytes);
  for (const [offset, value] of Object.entries(values)) buffer.writeUInt32BE(value, Number(offset));
  return buffer;
}

/** An MP4 of 800 by 450 pixels and three seconds, with blank frames and its index at the end. It needs no ffmpeg, and cannot be played. */
export function fakeMp4({ hasSound = true, bytes = 100 } = {}): Buffer {
  const header = box('tkhd', numbers(84, { 40: 1 << 16, 76: 800 << 16, 80: 450 << 16 }));
  const track = (kind: string) => box('trak', header, box('mdia', box('hdlr', Buffer.alloc(8), Buffer.from(kind))));
  const index = box('moov', box('mvhd', numbers(100, { 12: 600, 16: 1_800 })), track('vide'), ...(hasSound ? [track('soun')] : []));
  return Buffer.concat([box('ftyp', Buffer.from('isom')), box('mdat', Buffer.alloc(bytes)), index]);
}

/** Serves a file that claims to be a web page, with range requests. `ranges` lists the requests, with `all` for the whole file. */
export function hostClip(peer: ScriptedPeer, name: string, content: Buffer, statedBytes = content.length) {
  const [next, ranges] = [peer.intercept, [] as string[]];
  peer.intercept = (request, response) => {
    if (request.url !== `/${name}`) return next?.(request, response) ?? false;
    const [range, start = 0, end = Infinity] = /(\d+)-(\d+)/.exec(request.headers.range ?? '') ?? [];
    const part = content.subarray(Number(start), Number(end) + 1);
    ranges.push(range ?? 'all');
    const size = range ? { 'content-range': `bytes ${range}/${statedBytes}` } : { 'content-length': statedBytes };
    response.writeHead(range ? 206 : 200, { 'content-type': 'text/html', ...size }).end(part);
    return true;
  };
  return { url: `${peer.origin}/${name}`, ranges };
}
