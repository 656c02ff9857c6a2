import type { Json } from './scripted-peer.ts';

/** An activity's type, followed by the text of its post if it has one. */
export function summarize({ type, object }: Json): string {
  return object.content ? `${type} ${object.content.replaceAll(/<[^>]*>/g, '')}` : type;
}
