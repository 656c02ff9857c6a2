import { useEffect, useRef, useState } from 'preact/hooks';
import { connection } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { isForNewTab } from '../../navigation/router.ts';
import type { Media } from '../../model/fragments.generated.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { Blur } from './blur.tsx';
import './gallery.css';

/** The range of aspect ratios for a single image. Panoramas and long screenshots are cropped. */
const aspectRatioMin = 3 / 4;
const aspectRatioMax = 3;

/** The viewer shows the remaining images. */
const tilesMax = 4;

const Player = lazy(async () => (await import('./player.tsx')).Player, { hideSpinner: true });
const AudioPlayer = lazy(async () => (await import('./audio-player.tsx')).AudioPlayer, { hideSpinner: true });

interface GalleryProps {
  readonly media: readonly Media[];
  /** Shows only the blurhashes, without loading the images. */
  readonly isHidden: boolean;
  readonly onShow: () => void;
  /** Loads the full image instead of its preview. */
  readonly isFullSize: boolean;
}

/** Shows the attachments of a post or message. Players need the full width for their controls, so they follow the images. */
export function Gallery(props: GalleryProps) {
  const images = props.media.filter(({ playback }) => !playback);
  return (
    <>
      {images.length > 0 && <ImageGrid {...props} media={images} />}
      {props.media.map((clip, index) => {
        const Box = clip.playback?.type === 'AUDIO' ? AudioBox : VideoBox;
        return clip.playback && <Box key={index} {...props} clip={clip} />;
      })}
    </>
  );
}

type ClipProps = GalleryProps & { readonly clip: Media };

/** Reserves the player's row before its script loads. */
function AudioBox({ clip, isHidden, onShow }: ClipProps) {
  return (
    <div class="audio">
      <div>
        <AudioPlayer clip={clip} isHidden={isHidden} onShow={onShow} />
      </div>
      {clip.description && !isHidden && (
        <details onClick={(event) => event.stopPropagation()}>
          <summary>{t('clips.description')}</summary>
          <p dir="auto">{clip.description}</p>
        </details>
      )}
    </div>
  );
}

function VideoBox({ clip, isHidden, onShow }: ClipProps) {
  const [loadedRatio, setLoadedRatio] = useState<number>();
  const ratio = Math.min(2, Math.max(aspectRatioMin, loadedRatio ?? clip.width / clip.height));
  return (
    <div class="gallery of-1" style={{ '--aspect-ratio': String(ratio), '--width': '100vw' }}>
      <div class="gallery-tile">
        <Blur hash={clip.blurhash} />
        <Player clip={clip} isHidden={isHidden} onShow={onShow} onShape={setLoadedRatio} />
      </div>
    </div>
  );
}

/** Reserves the space of the images before they load. */
function ImageGrid({ media, isHidden, onShow, isFullSize }: GalleryProps) {
  const gallery = useRef<HTMLDivElement>(null);
  // Some servers state no size, so the loaded image has the last word.
  const [loadedRatio, setLoadedRatio] = useState<number>();
  const { width, height } = media[0]!;
  const isSingle = media.length === 1;
  const open = (index: number) => (event: MouseEvent) => {
    if (isForNewTab(event)) return;
    event.preventDefault();
    void import('./full-size.ts').then(
      ({ showFullSize }) => gallery.current && showFullSize(media, index, [...gallery.current.querySelectorAll('a')]),
      // The import fails when offline or after a server upgrade.
      () => showToast(t('common.loadFailed'), { text: t('media.open'), href: media[index]!.url }),
    );
  };
  const show = () => {
    // Move focus, because the button is about to disappear.
    gallery.current!.focus({ preventScroll: true });
    onShow();
  };
  return (
    <div
      ref={gallery}
      class={`gallery of-${Math.min(media.length, tilesMax)}`}
      tabIndex={-1}
      style={
        isSingle
          ? {
              '--aspect-ratio': String(Math.min(aspectRatioMax, Math.max(aspectRatioMin, loadedRatio ?? width / height))),
              '--width': `${width}px`,
            }
          : {}
      }
    >
      {media.slice(0, tilesMax).map((image, index) => (
        <div
          key={index}
          class="gallery-tile"
          style={image.focus ? { '--focus': `${50 + 50 * image.focus.x}% ${50 - 50 * image.focus.y}%` } : {}}
        >
          <Blur hash={image.blurhash} />
          {!isHidden && <Tile image={image} isFullSize={isFullSize && isSingle} onOpen={open(index)} onLoad={setLoadedRatio} />}
        </div>
      ))}
      {!isHidden && media.length > tilesMax && (
        <button class="image-overlay gallery-more" type="button" onClick={open(tilesMax)}>
          {t('media.show', { count: media.length })}
        </button>
      )}
      {isHidden && (
        <button class="gallery-cover" type="button" onClick={show}>
          <span class="image-overlay">{t('media.show', { count: media.length })}</span>
        </button>
      )}
    </div>
  );
}

interface TileProps {
  readonly image: Media;
  readonly isFullSize: boolean;
  readonly onOpen: (event: MouseEvent) => void;
  readonly onLoad: (aspectRatio: number) => void;
}

function Tile({ image: { url, previewUrl, width, height, animated, description }, isFullSize, onOpen, onLoad }: TileProps) {
  const [isPlaying, setPlaying] = useState(() => !matchMedia('(prefers-reduced-motion: reduce)').matches);
  const [state, setState] = useState<'loading' | 'loaded' | 'failed'>('loading');
  // The preview of a long screenshot or a panorama is too thin to fill a tile.
  const isThin = height > 2 * width || width > aspectRatioMax * height;
  const source = (animated ? isPlaying : isFullSize || isThin) ? url : previewUrl;
  // Retry when the connection returns.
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
            onLoad={({ currentTarget }) => {
              setState('loaded');
              onLoad(currentTarget.naturalWidth / currentTarget.naturalHeight);
            }}
            onError={() => setState('failed')}
          />
        )}
      </a>
      {animated && (
        <button
          class="image-overlay"
          type="button"
          aria-label={isPlaying ? t('common.pause') : t('media.play')}
          onClick={() => setPlaying(!isPlaying)}
        >
          <Icon name={isPlaying ? 'pause' : 'play'} />
        </button>
      )}
    </>
  );
}
