import { useEffect, useRef, useState } from 'preact/hooks';
import { storedSignal } from '../base/storage.ts';
import { t } from '../base/texts.ts';
import { Icon } from './icon.tsx';
import './murmuration.css';

const birdsMax = 1_500;

/** WCAG 2.2.2 applies to animations that last more than five seconds, and animating costs CPU time. */
const flightSeconds = 4.5;
/** The animation slows down over this final period. */
const slowdownSeconds = 1.5;
const waveSeconds = 3;

/** Pausing is remembered, and turns off autoplay. */
const autoplay = storedSignal('birds', true);

interface MurmurationProps {
  /** Whenever it changes, a wave runs through the flock. */
  readonly beat?: number;
}

/** An animated flock of starlings. It plays briefly when it appears, and on request. With reduced motion, it starts as a still image. */
export function Murmuration({ beat = 0 }: MurmurationProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const flock = useRef<Flock>(null);
  const [isFlying, setFlying] = useState(false);
  useEffect(() => {
    flock.current = createFlock(canvas.current!, setFlying);
    return () => flock.current?.close();
  }, []);
  useEffect(() => {
    if (beat > 0 && shouldAutoplay()) flock.current?.startle();
  }, [beat]);
  const change = () => {
    autoplay.value = !isFlying;
    if (isFlying) flock.current?.rest();
    else flock.current?.fly(flightSeconds);
  };
  return (
    <>
      <canvas class="murmuration" ref={canvas} aria-hidden="true" />
      <button
        class="round-button murmuration-button"
        type="button"
        aria-label={isFlying ? t('welcome.pause') : t('welcome.play')}
        onClick={change}
      >
        <Icon name={isFlying ? 'pause' : 'play'} />
      </button>
    </>
  );
}

function shouldAutoplay(): boolean {
  return autoplay.peek() && !matchMedia('(prefers-reduced-motion: reduce)').matches;
}

interface Flock {
  fly(seconds: number): void;
  rest(): void;
  /** Sends a wave through the flock. */
  startle(): void;
  close(): void;
}

function createFlock(canvas: HTMLCanvasElement, onChange: (isFlying: boolean) => void): Flock {
  const birds = createBirds(Math.min(birdsMax, Math.round(300 + (canvas.clientWidth * canvas.clientHeight) / 420)));
  /** Animation time in seconds. */
  let time = performance.now() / 1000;
  let startled = -10;
  let left = 0;
  let frame = 0;
  let before = 0;
  let isVisible = false;
  let hasFlown = false;

  const draw = () => drawFlock(canvas, birds, time, startled);
  const rest = () => {
    cancelAnimationFrame(frame);
    frame = 0;
    left = 0;
    onChange(false);
  };
  const next = (now: number) => {
    frame = requestAnimationFrame(next);
    // Every other frame is smooth enough, and half the work.
    if (now - before < 25) return;
    const passed = Math.min((now - before) / 1000, 0.1);
    before = now;
    time += passed * Math.min(1, left / slowdownSeconds);
    left -= passed;
    draw();
    if (left <= 0) rest();
  };
  const fly = (seconds: number) => {
    if (!isVisible) return;
    left = Math.max(left, seconds);
    if (frame === 0) frame = requestAnimationFrame(next);
    onChange(true);
  };

  const visibility = new IntersectionObserver((changes) => {
    isVisible = changes.at(-1)!.isIntersecting;
    if (!isVisible) rest();
    else if (!hasFlown && shouldAutoplay()) {
      hasFlown = true;
      fly(flightSeconds);
    }
  });
  const size = new ResizeObserver(draw);
  visibility.observe(canvas);
  size.observe(canvas);
  return {
    fly,
    rest,
    startle() {
      startled = time;
      fly(waveSeconds);
    },
    close() {
      cancelAnimationFrame(frame);
      visibility.disconnect();
      size.disconnect();
    },
  };
}

/** A bird's position on the undistorted disc. */
interface Bird {
  readonly u: number;
  readonly v: number;
  readonly depth: number;
}

function createBirds(amount: number): Bird[] {
  return Array.from({ length: amount }, (_, index) => {
    // Spread the birds over a disc, more densely near the center.
    const radius = ((index + 0.5) / amount) ** 0.62;
    const angle = index * 2.399963;
    return { u: radius * Math.cos(angle), v: radius * Math.sin(angle), depth: ((index * 7919) % 100) / 100 };
  });
}

/** Distorts the disc with slow waves, which keeps neighboring birds together. */
function positionOf({ u, v, depth }: Bird, time: number, startled: number): [x: number, y: number] {
  const age = time * 0.32;
  const since = time - startled;
  const wave = since < 3 ? Math.exp(-since * 1.6) * Math.sin(9 * since - 5 * Math.hypot(u, v)) * 0.16 : 0;
  const turn = 0.5 * Math.sin(age * 0.7) + 0.9 * v * Math.sin(age * 0.9 + 1);
  const cos = Math.cos(turn);
  const sin = Math.sin(turn);
  const bentU = u + 0.34 * Math.sin(2.3 * v + age * 1.7) + 0.14 * Math.sin(4.1 * v - age * 2.3 + depth);
  const bentV = v * (0.62 + 0.3 * Math.sin(age + 1.9 * u)) + 0.3 * Math.sin(2.1 * u - age * 1.3);
  // Coordinates are in canvas heights, and x is relative to the center.
  const x = 0.16 * Math.sin(age * 0.8) + (0.5 + wave) * (bentU * cos - bentV * sin);
  const y = 0.35 + 0.04 * Math.sin(age * 1.1 + 2) + (0.22 + wave) * (bentU * sin * 0.7 + bentV * cos);
  return [x, y];
}

function drawFlock(canvas: HTMLCanvasElement, birds: readonly Bird[], time: number, startled: number): void {
  const scale = Math.min(devicePixelRatio, 2);
  const { clientWidth: width, clientHeight: height } = canvas;
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
  }
  const context = canvas.getContext('2d')!;
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, width, height);
  context.lineCap = 'round';
  const size = 0.55 + height / 900;
  // Widen the flock on a wide canvas, up to a limit.
  const stretch = height * Math.min(1.25, (0.8 * width) / height);
  for (const layer of [0, 1, 2]) {
    context.beginPath();
    for (const bird of birds) {
      if (Math.floor(bird.depth * 3) !== layer) continue;
      const [x, y] = positionOf(bird, time, startled);
      const [nextX, nextY] = positionOf(bird, time + 0.05, startled);
      const [dx, dy] = [(nextX - x) * stretch, (nextY - y) * height];
      const length = (size * (1.1 + layer * 0.5)) / (Math.hypot(dx, dy) || 1);
      const [left, top] = [width / 2 + x * stretch, y * height];
      context.moveTo(left - dx * length, top - dy * length);
      context.lineTo(left + dx * length, top + dy * length);
    }
    context.lineWidth = size * (0.9 + layer * 0.35);
    context.strokeStyle = `rgb(8 22 28 / ${0.5 + layer * 0.2})`;
    context.stroke();
  }
}
