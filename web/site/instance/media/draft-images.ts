import { computed } from '@preact/signals';
import { keepOnlyUploads } from './uploads.ts';
import { drafts, type Draft } from '../../model/drafts.ts';
import { pendingPosts, type PendingPost } from '../../model/outbox.ts';

export function keysOf({ pictures = [] }: PendingPost | Draft): string[] {
  return pictures.map(({ key }) => key);
}

// An image is stored while a draft or pending post uses it. The keys are joined so that the signal does not change on every keystroke.
const attached = computed(() => [...Object.values(drafts.value), ...pendingPosts.value].flatMap(keysOf).join());
attached.subscribe(() => keepOnlyUploads((key) => attached.peek().includes(key)));
