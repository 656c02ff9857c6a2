import { useEffect, useRef, useState } from 'preact/hooks';
import { stored } from '../base/storage.ts';
import { t } from '../base/texts.ts';
import { Icon } from './icon.tsx';
import './murmuration.css';

const birdsMax = 1_500;

/** Seconds that the birds fly by themselves. From five on, WCAG 2.2.2 takes it for a disturbance; and each second costs work. */
const flightMax = 4.5;
/** Seconds in which they come to rest. */
const landing = 1.5;
/** Seconds that a wave lasts. */
const waveMax = 3;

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
    flock.current = createFlock(canvas.current!, setFlying);
    return () => flock.current?.close();
  }, []);
  useEffect(() => {
    if (beat > 0 && flies()) flock.current?.startle();
  }, [beat]);
  const change = () => {
    mayFly.value = !isFlying;
    if (isFlying) flock.current?.rest();
    else flock.current?.fly(flightMax);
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

/** By themselves. */
function flies(): boolean {
  return mayFly.peek() && !matchMedia('(prefers-reduced-motion: reduce)').matches;
}

interface Flock {
  fly(seconds: number): void;
  rest(): void;
  /** A wave runs through it. */
  startle(): void;
  close(): void;
}

function createFlock(canvas: HTMLCanvasElement, onChange: (isFlying: boolean) => void): Flock {
  const birds = createBirds(Math.min(birdsMax, Math.round(300 + (canvas.clientWidth * canvas.clientHeight) / 420)));
  /** Seconds in the air. */
  let time = performance.now() / 1000;
  let startled = -10;
  let left = 0;
  let frame = 0;
  let before = 0;
  let isInSight = false;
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
    time += passed * Math.min(1, left / landing);
    left -= passed;
    draw();
    if (left <= 0) rest();
  };
  const fly = (seconds: number) => {
    if (!isInSight) return;
    left = Math.max(left, seconds);
    if (frame === 0) frame = requestAnimationFrame(next);
    onChange(true);
  };

  const sight = new IntersectionObserver((changes) => {
    isInSight = changes.at(-1)!.isIntersecting;
    if (!isInSight) rest();
    else if (!hasFlown && flies()) {
      hasFlown = true;
      fly(flightMax);
    }
  });
  const size = new ResizeObserver(draw);
  sight.observe(canvas);
  size.observe(canvas);
  return {
    fly,
    rest,
    startle() {
      startled = time;
      fly(waveMax);
    },
    close() {
      cancelAnimationFrame(frame);
      sight.disconnect();
      size.disconnect();
    },
  };
}

/** Its place in the flock when that is round and at rest. */
interface Bird {
  readonly u: number;
  readonly v: number;
  readonly depth: number;
}

function createBirds(amount: number): Bird[] {
  return Array.from({ length: amount }, (_, index) => {
    // Evenly over a disc, and thicker in the middle.
    const radius = ((index + 0.5) / amount) ** 0.62;
    const angle = index * 2.399963;
    return { u: radius * Math.cos(angle), v: radius * Math.sin(angle), depth: ((index * 7919) % 100) / 100 };
  });
}

/** Slow waves bend the disc like a cloth: neighbours stay neighbours, as in the real thing. */
function placeOf({ u, v, depth }: Bird, time: number, startled: number): [x: number, y: number] {
  const age = time * 0.32;
  const since = time - startled;
  const wave = since < 3 ? Math.exp(-since * 1.6) * Math.sin(9 * since - 5 * Math.hypot(u, v)) * 0.16 : 0;
  const turn = 0.5 * Math.sin(age * 0.7) + 0.9 * v * Math.sin(age * 0.9 + 1);
  const cos = Math.cos(turn);
  const sin = Math.sin(turn);
  const bentU = u + 0.34 * Math.sin(2.3 * v + age * 1.7) + 0.14 * Math.sin(4.1 * v - age * 2.3 + depth);
  const bentV = v * (0.62 + 0.3 * Math.sin(age + 1.9 * u)) + 0.3 * Math.sin(2.1 * u - age * 1.3);
  // In heights of the picture, around its middle.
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
  // Wide pictures have room for a wide flock, but neighbours stay close.
  const stretch = height * Math.min(1.25, (0.8 * width) / height);
  for (const layer of [0, 1, 2]) {
    context.beginPath();
    for (const bird of birds) {
      if (Math.floor(bird.depth * 3) !== layer) continue;
      const [x, y] = placeOf(bird, time, startled);
      const [nextX, nextY] = placeOf(bird, time + 0.05, startled);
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
