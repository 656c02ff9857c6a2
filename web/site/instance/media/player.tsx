import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Media } from '../../model/fragments.generated.ts';
import './player.css';

interface PlayerProps {
  readonly clip: Media;
  /** Loads nothing, not even the poster. */
  readonly isHidden: boolean;
  readonly onShow: () => void;
  /** Some servers state no size, so the poster and then the video report their own. */
  readonly onShape: (aspectRatio: number) => void;
}

/** Shows a poster until it is clicked, and then the browser's own controls. Nothing plays or downloads by itself. */
export function Player({ clip: { playback, previewUrl, remoteUrl, loops, description }, isHidden, onShow, onShape }: PlayerProps) {
  const { type, url, seconds } = playback!;
  const box = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<'idle' | 'started' | 'failed'>('idle');
  const isVideo = type === 'VIDEO';
  const label = loops ? 'GIF' : seconds > 0 ? formatDuration(seconds) : '';
  useEffect(() => {
    if (!isVideo || !remoteUrl || isHidden) return;
    const poster = Object.assign(new Image(), { src: previewUrl });
    poster.addEventListener('load', () => onShape(poster.width / poster.height));
  }, [previewUrl, isHidden]);
  const show = () => {
    // Move focus, because the button is about to disappear.
    box.current!.focus({ preventScroll: true });
    setState('idle');
    onShow();
  };
  // Safari allows sound only if playback starts within the click.
  const play = () => {
    const element = box.current!.querySelector<HTMLMediaElement>('video, audio')!;
    if (element.error) element.load();
    element.play().catch(() => undefined);
    element.controls = true;
    element.focus({ preventScroll: true });
    setState('started');
  };
  const shared = {
    src: url,
    preload: 'none',
    controls: state === 'started',
    'aria-label': description ?? undefined,
    onPlay: pauseOthers,
    onError: () => setState('failed'),
  } as const;
  return (
    <div ref={box} class="player" tabIndex={-1}>
      {isHidden ? (
        <button class="gallery-cover" type="button" onClick={show}>
          <span class="image-overlay">{isVideo ? t('clips.showVideo') : t('clips.showAudio')}</span>
        </button>
      ) : (
        <>
          {!isVideo && <img src={previewUrl} alt="" loading="lazy" />}
          {isVideo ? (
            <video
              {...shared}
              poster={previewUrl}
              loop={loops}
              onLoadedMetadata={({ currentTarget: { videoWidth, videoHeight } }) => videoHeight && onShape(videoWidth / videoHeight)}
              playsInline
            />
          ) : (
            <audio {...shared} />
          )}
          {state !== 'started' && (
            <button
              class="gallery-cover"
              type="button"
              aria-label={`${isVideo ? t('clips.playVideo') : t('clips.playAudio')} ${label}`.trim()}
              onClick={play}
            >
              <span class="image-overlay player-start" dir="ltr">
                <Icon name="play" />
                {label}
              </span>
            </button>
          )}
          {state === 'failed' && (
            <p class="player-error" role="alert">
              {t('clips.loadFailed')}{' '}
              {remoteUrl && (
                <a href={remoteUrl} target="_blank" rel="noopener noreferrer nofollow ugc">
                  {t('clips.openOriginal')}
                </a>
              )}
            </p>
          )}
          {description && (
            <details class="player-description">
              <summary>{t('clips.description')}</summary>
              <p dir="auto">{description}</p>
            </details>
          )}
        </>
      )}
    </div>
  );
}

function pauseOthers({ target }: Event): void {
  for (const other of document.querySelectorAll<HTMLMediaElement>('video, audio')) if (other !== target) other.pause();
}

/** Returns `0:07`, `12:34` or `1:02:03`. */
function formatDuration(seconds: number): string {
  return new Date(Math.max(1, Math.round(seconds)) * 1_000)
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, '');
}
