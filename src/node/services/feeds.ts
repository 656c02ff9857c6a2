import { noSiblings } from '../../gateway/siblings.ts';
import { eventsAffecting } from '../../network/events.ts';
import { reactionEmojis } from '../../network/content/reactions/setting.ts';
import { PostStateWatchers } from '../../network/feeds/post-states/watchers.ts';
import { markReadByReaction } from '../../network/feeds/channel-activity/mark-read.ts';
import { ChannelWatchers } from '../../network/feeds/channel-activity/watchers.ts';
import { createReadMarkers } from '../../network/feeds/notifications/read-markers.ts';
import { ReadWatchers } from '../../network/feeds/notifications/read-watchers.ts';
import { listBestReplies } from '../../network/feeds/ranked/best-replies.ts';
import { SiteCandidates } from '../../network/feeds/ranked/candidates/site-cache.ts';
import { RankingStore } from '../../network/feeds/ranked/rankings/store.ts';
import { SearchIndexReader } from '../../network/feeds/search/index-reader.ts';
import { PopularityCache } from '../../network/feeds/search/popular.ts';
import { createTimelineReads } from '../../network/feeds/timelines/reads.ts';
import { startTimelines } from '../../network/feeds/timelines/start.ts';
import { startWebPush } from '../../network/feeds/web-push/web-push.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { type Wiring, internetFor } from './wiring.ts';
import { NotificationWatchers } from '../../network/feeds/notifications/groups/watchers.ts';

type Earlier = Pick<
  JobServices,
  'readModel' | 'settings' | 'numericIds' | 'siteKey' | 'about' | 'outbound' | 'health' | 'mutedWords' | 'dashboard'
>;
type TimelineServices = Pick<JobServices, 'timelinePages' | 'hydration' | 'liveFeed' | 'liveUpdates' | 'postWatchers'>;
type FeedsServices = TimelineServices &
  Pick<
    JobServices,
    | 'readMarkers'
    | 'readWatchers'
    | 'notificationWatchers'
    | 'channelWatchers'
    | 'markReadByReaction'
    | 'postStateWatchers'
    | 'webPush'
    | 'pushNotifier'
    | 'listBestReplies'
    | 'popular'
    | 'rankings'
    | 'siteCandidates'
    | 'searchIndex'
    | 'suggested'
  >;

export function startFeeds(wiring: Wiring, earlier: Earlier): FeedsServices {
  const { engine, ports, config, stack } = wiring;
  const { outbound, about, health, siteKey, numericIds, mutedWords } = earlier;
  const timelines = startTimelineServices(wiring, earlier);
  const readMarkers = createReadMarkers(ports.database, engine.logId);
  const notificationWatchers = new NotificationWatchers(timelines.liveFeed, ports.clock, ports.log.namespace);
  const readWatchers = new ReadWatchers(ports, timelines.timelinePages.onMarkerChange, (user) => notificationWatchers.onChange(user));
  stack.push('watchers of read notifications', () => readWatchers.close());
  const channelWatchers = new ChannelWatchers(ports);
  stack.push('watchers of channels', () => channelWatchers.close());
  const postStateWatchers = new PostStateWatchers(ports);
  stack.push('watchers of posts', () => postStateWatchers.close());
  const webPush = startWebPush(
    { ...ports, outbound, about, health, siteKey, readMarkers, numericIds, mutedWords },
    { internet: internetFor('push', config), privateOrigins: config.pushServices },
  );
  stack.push('Web Push', () => webPush.close());
  const popular = new PopularityCache(ports.database, ports.clock);
  const preloading = popular.preload();
  stack.push('popular users and hashtags', () => preloading);
  return {
    ...timelines,
    readMarkers,
    readWatchers,
    notificationWatchers,
    markReadByReaction,
    channelWatchers,
    postStateWatchers,
    webPush,
    pushNotifier: webPush,
    listBestReplies,
    popular,
    rankings: new RankingStore(ports.database, ports.clock),
    siteCandidates: new SiteCandidates(earlier.readModel, ports.clock),
    searchIndex: new SearchIndexReader(engine),
    suggested: config.suggested,
  };
}

function startTimelineServices({ engine, ports, config, stack }: Wiring, { settings, mutedWords, dashboard }: Earlier): TimelineServices {
  const { metrics, sessions, throughput, siblings = noSiblings } = engine;
  const bytesPerGateway = (megabytes: number) => Math.floor((megabytes * 1024 ** 2) / siblings.count);
  const { timelinePages, liveFeed, close } = startTimelines({
    ...ports,
    eventsAffecting,
    readModel: createTimelineReads(ports.database, ports.log.id),
    indexBytesMax: bytesPerGateway(config.timelineMemoryMb),
    postsBytesMax: bytesPerGateway(config.postsMemoryMb),
    mutedWords,
    throughput,
    sessions,
    posts: dashboard.posts,
    followers: [settings],
  });
  stack.push('timelines', close);
  settings.onChange(reactionEmojis, () => timelinePages.discardCache());
  // Initialize the series to 0, because a Prometheus rate would otherwise miss the first increment.
  for (const field of ['homeTimeline', 'userTimeline', 'publicTimeline', 'hashtagTimeline', 'throughput']) {
    metrics.pushes.inc({ field }, 0);
    metrics.subscribers.inc({ field }, 0);
  }
  return { timelinePages, hydration: timelinePages, liveFeed, liveUpdates: liveFeed, postWatchers: liveFeed.posts };
}
