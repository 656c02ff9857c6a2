import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Media } from '../../model/fragments.generated.ts';
import { PlayError } from './play-error.tsx';
import { formatDuration, pauseOthers } from './playback.ts';
import './player.css';

interface PlayerProps {
  readonly clip: Media;
  /** Loads nothing, not even the poster. */
  readonly isHidden: boolean;
  readonly onShow: () => void;
  /** Some servers state no size, so the poster and then the video report their own. */
  readonly onShape: (aspectRatio: number) => void;
}

/** Shows a video's poster until it is clicked, and then the browser's own controls. Nothing plays or downloads by itself. */
export function Player({ clip: { playback, previewUrl, remoteUrl, loops, description }, isHidden, onShow, onShape }: PlayerProps) {
  const { url, seconds } = playback!;
  const box = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<'idle' | 'started' | 'failed'>('idle');
  const label = loops ? 'GIF' : formatDuration(seconds);
  useEffect(() => {
    if (!remoteUrl || isHidden) return;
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
    const element = box.current!.querySelector('video')!;
    if (element.error) element.load();
    element.play().catch(() => undefined);
    element.controls = true;
    element.focus({ preventScroll: true });
    setState('started');
  };
  return (
    <div ref={box} class="player" tabIndex={-1}>
      {isHidden ? (
        <button class="gallery-cover" type="button" onClick={show}>
          <span class="image-overlay">{t('clips.showVideo')}</span>
        </button>
      ) : (
        <>
          <video
            src={url}
            preload="none"
            controls={state === 'started'}
            aria-label={description ?? undefined}
            onPlay={pauseOthers}
            onError={() => setState('failed')}
            poster={previewUrl}
            loop={loops}
            onLoadedMetadata={({ currentTarget: { videoWidth, videoHeight } }) => videoHeight && onShape(videoWidth / videoHeight)}
            playsInline
          />

          {state !== 'started' && (
            <button class="gallery-cover" type="button" aria-label={`${t('clips.playVideo')} ${label}`.trim()} onClick={play}>
              <span class="image-overlay player-start" dir="ltr">
                <Icon name="play" />
                {label}
              </span>
            </button>
          )}
          {state === 'failed' && (
            <p class="player-error" role="alert">
              <PlayError remoteUrl={remoteUrl} />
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
