import { entitiesOf } from '../../words/entities.ts';
import { isPublic } from '../posts/events.ts';
import type { PostCreated } from '../posts/events.ts';

/** The keys of the hashtags by which a new post may come into homes. */
export function publicTagsOf({ text, details }: PostCreated): string[] {
  return /[#\uff03]/.test(text) && isPublic(details) ? entitiesOf(text).hashtags.map(({ key }) => key) : [];
}
