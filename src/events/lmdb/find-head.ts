import { LogCorrupt } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { unlessDamaged } from './damage.ts';
import { commitKey, commitOfKey, headBytes, isHeadOf, isSound } from './format.ts';
import { lastCommitOf } from './pages/log-file.ts';
import type { PageNode, Snapshot } from './pages/snapshot.ts';

// The index has no checksums, and a wrong head would let an append fork its stream. Each entry is therefore compared with the commit that
// it refers to. An entry whose key is damaged either breaks the order of its page, or lies next to the place where it is missed.

/**
 * Looks up a stream in the index.
 * @throws {LogCorrupt}
 */
export function findHead(snapshot: Snapshot, stream: StreamName): Buffer | undefined {
  const { heads } = snapshot.tables;
  const key = Buffer.from(stream);
  const place = snapshot.seek(heads, key);
  if (place === undefined) return undefined;
  const { page, index, next } = place;
  const head = index < 0 ? undefined : readEntry(snapshot, place);
  if (head && page.compare(index, key) === 0) return head;
  if (index + 1 < page.count) readEntry(snapshot, { page, index: index + 1 });
  // A damaged key in a branch may have led to the wrong leaf.
  else if (next) snapshot.seek(heads, next.page.key(next.index));
  return undefined;
}

function readEntry(snapshot: Snapshot, node: PageNode): Buffer {
  const head = snapshot.value(node);
  if (head.length === headBytes) {
    const commit = commitOfKey(head);
    const stored = unlessDamaged(() => snapshot.get(snapshot.tables.commits, commitKey(commit)));
    if (stored && isHeadOf(node.page.key(node.index), head, stored)) return head;
    // If it is the commit that is damaged, reading the stream reports that.
    if (stored ? !isSound(commit, stored) : commit >= 1 && commit <= lastCommitOf(snapshot)) return head;
  }
  throw new LogCorrupt(`an entry in page ${node.page.number} does not match its commit`);
}
