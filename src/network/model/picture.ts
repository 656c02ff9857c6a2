import { isStorable } from '../../actors/decider.ts';
import { isRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';

/** A picture as commands, events and rows have it: all that is needed to show it, and none of its bytes. */
export interface Picture extends Caption {
  /** 128 random bits, which also name its files. */
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  readonly blurhash: string;
}

/** What people say of their picture. */
export interface Caption {
  readonly description?: string | undefined;
  /** From -1 (left, bottom) to 1. */
  readonly focus?: { readonly x: number; readonly y: number } | undefined;
}

/** What a picture is for, and the size that it is cut to. */
export const crops = { post: undefined, avatar: { width: 400, height: 400 }, header: { width: 1_500, height: 500 } } as const;
export type Purpose = keyof typeof crops;

export const isPictureId = (id: unknown): boolean => typeof id === 'string' && /^[\da-f]{32}$/.test(id);

export function isPicture(value: unknown): value is Picture {
  if (!isRecord(value)) return false;
  const { id, width, height, animated, blurhash, description, focus, ...unknown } = value;
  return (
    isPictureId(id) &&
    [width, height].every((side) => Number.isInteger(side) && (side as number) > 0) &&
    typeof animated === 'boolean' &&
    typeof blurhash === 'string' &&
    (description === undefined || (typeof description === 'string' && isStorable(description))) &&
    (focus === undefined || isFocus(focus)) &&
    Object.keys(unknown).length === 0
  );
}

export function isFocus(focus: unknown): boolean {
  return isRecord(focus) && [focus['x'], focus['y']].every((part) => typeof part === 'number' && Math.abs(part) <= 1);
}

/** Limits hold for commands alone: stored events stay readable when a limit changes. */
export function fitIntoPost(pictures: readonly Picture[]): boolean {
  return (
    pictures.length <= limits.mediaPerPostMax &&
    pictures.every(({ description = '' }) => description.length <= limits.mediaDescriptionBytesMax)
  );
}
