import { decode, isBlurhashValid } from 'blurhash';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { connection } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { isForNewTab } from '../../navigation/router.ts';
import type { Media } from '../../model/fragments.generated.ts';
import './gallery.css';

/** Width by height. A single picture keeps its shape between these; panoramas and long screenshots are cut. */
const shapeMin = 3 / 4;
const shapeMax = 3;
const blurPixels = 24;

interface GalleryProps {
  readonly media: readonly Media[];
  /** Only their colours are shown, and nothing is loaded. */
  readonly isHidden: boolean;
  readonly onShow: () => void;
  /** Worth the bytes of the full picture. */
  readonly isSharp: boolean;
}

/** One to four pictures. Their room is known before they are loaded. */
export function Gallery({ media, isHidden, onShow, isSharp }: GalleryProps) {
  const gallery = useRef<HTMLDivElement>(null);
  const { width, height } = media[0]!;
  const isSingle = media.length === 1;
  const open = (index: number) => (event: MouseEvent) => {
    if (isForNewTab(event)) return;
    event.preventDefault();
    void import('./full-size.ts').then(
      ({ showFullSize }) => gallery.current && showFullSize(media, index, [...gallery.current.querySelectorAll('a')]),
      // No connection, or the gateway has a newer version of the scripts.
      () => showToast(t('common.loadFailed'), { text: t('media.open'), href: media[index]!.url }),
    );
  };
  const show = () => {
    // The button goes, and the keyboard goes on from here.
    gallery.current!.focus({ preventScroll: true });
    onShow();
  };
  return (
    <div
      ref={gallery}
      class={`gallery of-${media.length}`}
      tabIndex={-1}
      style={isSingle ? { '--shape': String(Math.min(shapeMax, Math.max(shapeMin, width / height))), '--width': `${width}px` } : {}}
    >
      {media.map((picture, index) => (
        <div
          key={index}
          class="picture"
          style={picture.focus ? { '--focus': `${50 + 50 * picture.focus.x}% ${50 - 50 * picture.focus.y}%` } : {}}
        >
          <Blur hash={picture.blurhash} />
          {!isHidden && <Picture picture={picture} isSharp={isSharp && isSingle} onOpen={open(index)} />}
        </div>
      ))}
      {isHidden && (
        <button class="gallery-cover" type="button" onClick={show}>
          <span class="on-picture">{t('media.show', { count: media.length })}</span>
        </button>
      )}
    </div>
  );
}

interface PictureProps {
  readonly picture: Media;
  readonly isSharp: boolean;
  readonly onOpen: (event: MouseEvent) => void;
}

function Picture({ picture: { url, previewUrl, width, height, animated, description }, isSharp, onOpen }: PictureProps) {
  const [isPlaying, setPlaying] = useState(() => !matchMedia('(prefers-reduced-motion: reduce)').matches);
  const [state, setState] = useState<'loading' | 'loaded' | 'failed'>('loading');
  // The preview of a long screenshot or a panorama is too thin to fill a tile.
  const isThin = height > 2 * width || width > shapeMax * height;
  const source = (animated ? isPlaying : isSharp || isThin) ? url : previewUrl;
  // Another try when the connection is back.
  useEffect(() => setState((now) => (now === 'failed' ? 'loading' : now)), [connection.value, source]);
  return (
    <>
      <a class={state} href={url} draggable={false} aria-haspopup="dialog" onClick={onOpen}>
        {state === 'failed' ? (
          <span dir="auto">{description || t('media.loadFailed')}</span>
        ) : (
          <img
            loading="lazy"
            decoding="async"
            draggable={false}
            src={source}
            alt={description || t('media.undescribed')}
            onLoad={() => setState('loaded')}
            onError={() => setState('failed')}
          />
        )}
      </a>
      {animated && (
        <button
          class="on-picture"
          type="button"
          aria-label={isPlaying ? t('common.pause') : t('media.play')}
          onClick={() => setPlaying(!isPlaying)}
        >
          <Icon name={isPlaying ? 'rest' : 'fly'} />
        </button>
      )}
    </>
  );
}

function Blur({ hash }: { readonly hash: string }) {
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
