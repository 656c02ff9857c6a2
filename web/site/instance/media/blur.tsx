import { decode, isBlurhashValid } from 'blurhash';
import { useLayoutEffect, useRef } from 'preact/hooks';

const blurPixels = 24;

export function Blur({ hash }: { readonly hash: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context || !isBlurhashValid(hash).result) return;
    const image = context.createImageData(blurPixels, blurPixels);
    image.data.set(decode(hash, blurPixels, blurPixels));
    context.putImageData(image, 0, 0);
  }, [hash]);
  return <canvas ref={canvas} width={blurPixels} height={blurPixels} aria-hidden="true" />;
}
