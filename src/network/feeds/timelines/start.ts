import { LogSubscriber } from './log/subscriber.ts';
import type { TimelinePorts } from './log/ports.ts';
import { TimelinePages } from './pages.ts';
import { LiveFeed, type LiveFeedPorts } from './subscriptions/live-feed.ts';

export interface Timelines {
  readonly timelinePages: TimelinePages;
  readonly liveFeed: LiveFeed;
  readonly close: () => Promise<void>;
}

/** Starts a gateway's timeline pages and live feed, which share one subscription to the log. */
export function startTimelines(ports: TimelinePorts & LiveFeedPorts): Timelines {
  const subscriber = new LogSubscriber(ports);
  const timelinePages = new TimelinePages(ports, subscriber.indexUpdater);
  const liveFeed = new LiveFeed({ ...ports, readModel: { ...ports.readModel, ...timelinePages.catchUps } }, subscriber);
  return { timelinePages, liveFeed, close: () => liveFeed.close() };
}
