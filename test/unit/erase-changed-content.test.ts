import { expect, test } from 'vitest';
import type { RecordedCommit } from '../../src/events/event-log.ts';
import { ChangedContent } from '../../src/operations/erase/checks/changed-content.ts';

const commitOf = (event: object) => ({ commit: 1, events: [event] }) as unknown as RecordedCommit;

test('an erasure may change a record only if the log shows its deletion', () => {
  const content = new ChangedContent();
  const created = { type: 'RecordCreated', recordId: 'first', data: '{"move":"e4"}' };
  content.apply([commitOf(created), commitOf({ ...created, data: '{}' })]);
  expect(() => content.assertAllDeleted()).toThrow('a record that has not been deleted');
  const deleted = commitOf({ type: 'RecordDeleted', recordId: 'first' });
  content.apply([deleted, deleted]);
  expect(() => content.assertAllDeleted()).not.toThrow();
});
