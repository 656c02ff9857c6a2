import { useEffect, useRef, useState } from 'preact/hooks';
import { stored } from '../base/storage.ts';
import { t } from '../base/texts.ts';
import type { Flock } from './flock.ts';
import { Icon } from './icon.tsx';
import './murmuration.css';

/** Who lets them rest is not disturbed again. */
const mayFly = stored('birds', true);

interface MurmurationProps {
  /** Whenever it changes, a wave runs through the flock. */
  readonly beat?: number;
}

/** A flock at dusk. It flies for a moment, and whenever one wants. Who asks for less motion gets a picture of it. */
export function Murmuration({ beat = 0 }: MurmurationProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const flock = useRef<Flock>(null);
  const [isFlying, setFlying] = useState(false);
  useEffect(() => {
    // The animation is decoration, so the first load does not wait for it.
    import('./flock.ts').then(
      ({ createFlock }) => (flock.current = canvas.current && createFlock(canvas.current, setFlying, flies)),
      () => undefined,
    );
    return () => flock.current?.close();
  }, []);
  useEffect(() => {
    if (beat > 0 && flies()) flock.current?.startle();
  }, [beat]);
  const change = () => {
    mayFly.value = !isFlying;
    if (isFlying) flock.current?.rest();
    else flock.current?.fly();
  };
  return (
    <>
      <canvas class="murmuration" ref={canvas} aria-hidden="true" />
      <button
        class="round-button murmuration-button"
        type="button"
        aria-label={isFlying ? t('Let the birds rest') : t('Let the birds fly')}
        onClick={change}
      >
        <Icon name={isFlying ? 'rest' : 'fly'} />
      </button>
    </>
  );
}

/** By themselves. */
function flies(): boolean {
  return mayFly.peek() && !matchMedia('(prefers-reduced-motion: reduce)').matches;
}
