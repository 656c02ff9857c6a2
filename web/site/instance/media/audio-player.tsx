import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Media } from '../../model/fragments.generated.ts';
import { PlayError } from './play-error.tsx';
import { formatDuration, formatTime, pauseOthers } from './playback.ts';
import './audio-player.css';

interface AudioPlayerProps {
  readonly clip: Media;
  readonly isHidden: boolean;
  readonly onShow: () => void;
}

/** One row with a button, a slider and the time. Nothing plays or downloads by itself. */
export function AudioPlayer({ clip: { playback, remoteUrl, description }, isHidden, onShow }: AudioPlayerProps) {
  const box = useRef<HTMLDivElement>(null);
  const audio = useRef<HTMLAudioElement>(null);
  const [state, setState] = useState<'paused' | 'playing' | 'failed'>('paused');
  const [position, setPosition] = useState(0);
  // Some servers state no length, so the file has the last word.
  const [seconds, setSeconds] = useState(playback!.seconds);
  const show = () => {
    // Move focus, because the button is about to disappear.
    box.current!.focus({ preventScroll: true });
    setState('paused');
    setPosition(0);
    onShow();
  };
  const toggle = () => {
    const element = audio.current!;
    if (element.error) element.load();
    if (element.paused) element.play().catch(() => undefined);
    else element.pause();
  };
  const seek = (to: number) => setPosition((audio.current!.currentTime = to));
  return (
    // A click that narrowly misses a control must not open the post.
    <div ref={box} class="audio-player" tabIndex={-1} onClick={(event) => state !== 'failed' && event.stopPropagation()}>
      {isHidden ? (
        <button class="audio-cover" type="button" onClick={show}>
          {t('clips.showAudio')}
        </button>
      ) : (
        <>
          <div class="audio-controls" dir="ltr">
            <audio
              ref={audio}
              src={playback!.url}
              preload="none"
              onPlay={(event) => {
                pauseOthers(event);
                setState('playing');
              }}
              onPause={({ currentTarget }) => setState(currentTarget.error ? 'failed' : 'paused')}
              onError={() => setState('failed')}
              onTimeUpdate={({ currentTarget }) => setPosition(currentTarget.ended ? 0 : currentTarget.currentTime)}
              onDurationChange={({ currentTarget: { duration } }) => Number.isFinite(duration) && setSeconds(duration)}
            />
            <button
              type="button"
              aria-label={state === 'playing' ? t('common.pause') : `${t('clips.playAudio')} ${formatDuration(seconds)}`.trim()}
              onClick={toggle}
            >
              <Icon name={state === 'playing' ? 'pause' : 'play'} />
            </button>
            <input
              type="range"
              max={seconds}
              step="any"
              value={position}
              aria-label={description || t('clips.position')}
              aria-valuetext={formatTime(position)}
              style={{ '--played': `${(100 * position) / (seconds || 1)}%` }}
              onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
            />
            <span>{position > 0 ? formatTime(position) : formatDuration(seconds)}</span>
          </div>
          {state === 'failed' && (
            <p role="alert">
              <PlayError remoteUrl={remoteUrl} />
            </p>
          )}
        </>
      )}
    </div>
  );
}
