import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { UserId } from '../../events/ids.ts';
import { startImages } from '../../network/instance/media/images.ts';
import type { UploadSource } from '../../network/instance/media/intake.ts';
import type { Image } from '../../network/model/values/image.ts';
import type { Node } from '../../node/node.ts';
import { createMetrics } from '../../platform/metrics.ts';
import { drawings } from './drawings.ts';

/** Makes the demo's media, and stores it like any other upload. */
export interface Studio {
  picture(owner: UserId, name: keyof typeof drawings, description: string): Promise<Image>;
  /** A flock that moves across the evening sky. Undefined without ffmpeg. */
  video(owner: UserId, description: string): Promise<Image | undefined>;
  close(): Promise<void>;
}

const flight = [
  '[0]scale=640:360,loop=-1:1[sky]',
  "[1]scale=640:360,loop=-1:1,rotate='0.35*sin(t*PI/2)':c=none[birds]",
  "[sky][birds]overlay='70*cos(t*PI/2)':'14*sin(t*PI)-20',format=yuv420p",
].join(';');

/** Returns undefined if the node has no media store. */
export async function openStudio(node: Node, signal: AbortSignal): Promise<Studio | undefined> {
  const { log, readSide, clock, random, logger, media, ffmpeg } = node;
  if (readSide === undefined || media === undefined) return undefined;
  // The node's metrics describe the gateway's decoder.
  const ports = { log, database: readSide.database, clock, random, logger, metrics: createMetrics() };
  const images = await startImages(ports, { media, ffmpeg }, { signal });
  const draw = async (name: keyof typeof drawings, path: string) => writeFile(path, await images.draw(drawings[name]));

  async function upload(owner: UserId, description: string, write: (...to: Parameters<UploadSource['send']>) => Promise<void>) {
    const image = await images.uploadAsOperator(owner, { send: (...to) => write(...to).then(() => ({ purpose: 'post', description })) });
    await images.uploads.claim(owner, image.id);
    return image;
  }

  return {
    picture: (owner, name, description) => upload(owner, description, (path) => draw(name, path)),

    async video(owner, description) {
      const installation = await images.findFfmpeg();
      if (installation === undefined) return undefined;
      return upload(owner, description, async (path, admitClip) => {
        await admitClip();
        const [sky, birds] = [join(dirname(path), 'sky.png'), join(dirname(path), 'birds.png')];
        await Promise.all([draw('dusk', sky), draw('flock', birds)]);
        const output = ['-t', '4', '-c:v', 'libx264', '-preset', 'ultrafast', '-threads', '1', '-f', 'mp4', path];
        await promisify(execFile)(installation.ffmpeg, ['-nostdin', '-i', sky, '-i', birds, '-filter_complex', flight, ...output], {
          signal,
        });
      });
    },

    close: () => images.close(),
  };
}
