import { Follower } from './log/subscriber.ts';
import type { FollowerPorts } from './log/ports.ts';
import { TimelinePages } from './pages.ts';
import { LiveFeed } from './subscriptions/live-feed.ts';
import type { LiveFeedPorts } from './subscriptions/live-feed.ts';

/** Pages and pushes of one gateway, behind one follower of the log. */
export function startTimelines(ports: FollowerPorts & LiveFeedPorts) {
  const follower = new Follower(ports);
  const timelinePages = new TimelinePages(ports, follower.memory);
  const liveFeed = new LiveFeed({ ...ports, readModel: { ...ports.readModel, ...timelinePages.handOvers } }, follower);
  return { timelinePages, liveFeed, close: () => liveFeed.close() };
}
