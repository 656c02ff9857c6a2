import { hash } from 'node:crypto';
import { limits } from '../../../../config/limits.ts';
import { areLinkPreviewsEnabled } from '../../../content/link-previews/setting.ts';
import { budgetDomainOf } from '../../stores/budgets/domain.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import { hostOf } from '../../protocol/document.ts';
import { MinuteCounter } from '../../server/minute-counter.ts';
import type { FederatingServices, Federation } from '../../server/services.ts';
import { enqueueTasks } from '../../delivery/tasks/task.ts';
import { findRemoteLink, previewTask } from './preview-task.ts';

/** Previews share this many of the task worker's lanes, so that slow pages cannot hold up other tasks. */
const lanes = 8;
const serverShare = 1 / 4;

const counters = new WeakMap<Federation, { readonly all: MinuteCounter; readonly byServer: MinuteCounter }>();

/** Queues a preview for a remote post with a link. Any other post, and one beyond the limits, costs no query. */
export const requestRemotePreview: Trigger = ({ event, user, place, time }, services) => {
  if ((event.type !== 'PostCreated' && event.type !== 'PostEdited') || event.details?.remote === undefined) return undefined;
  if (!findRemoteLink(event, services.federation.origin)) return undefined;
  const server = budgetDomainOf(hostOf(event.details.remote.uri));
  if (!admit(services, server)) return undefined;
  const request = {
    input: { userId: user, postId: event.postId, place: String(place), time },
    host: `link previews ${numberFrom(server) % lanes}`,
    userId: user,
    // Each site that has received the post waits for a different time.
    delayMs: numberFrom(services.federation.origin + event.postId) % limits.remotePreviewDelayMsMax,
  };
  return areLinkPreviewsEnabled(services.systemStreams.log).then((isOn) => enqueueTasks(services, previewTask, isOn ? [request] : []));
};

const numberFrom = (text: string): number => hash('sha256', text, 'buffer').readUInt32BE();

function admit({ federation, clock }: FederatingServices, server: string): boolean {
  const max = limits.remotePreviewsPerMinuteMax;
  if (!counters.has(federation))
    counters.set(federation, { all: new MinuteCounter(clock, max), byServer: new MinuteCounter(clock, max * serverShare) });
  const { all, byServer } = counters.get(federation)!;
  if (all.isExhausted('') || byServer.isExhausted(server)) return false;
  all.add('');
  byServer.add(server);
  return true;
}
