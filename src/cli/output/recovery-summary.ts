import type { RecordedCommit } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import { streamOwner, type LogId } from '../../events/ids.ts';
import { formatPosition } from '../../events/position.ts';
import type { RecoveredSystem, RecoveryPreview } from '../../operations/recover/recover-system.ts';
import { toIsoTime } from '../../platform/iso-time.ts';
import { counted } from '../../text/counted.ts';
import { isChannelId } from '../../network/model/values/channel.ts';
import { describeObjections, describeRestrictions } from './restrictions.ts';
import { commandInDirectory } from './start-command.ts';
import { nameCommits } from '../../operations/log-repair/commits.ts';

/** A backup does not know what was closed after it. */
function settingsWarning(directory?: string): string {
  const command = (words: string) => `"${directory === undefined ? `starling ${words}` : commandInDirectory(words, directory, [])}"`;
  const where = directory === undefined ? ' on this system' : '';
  return `the site has the settings of the backup. If you closed it after that, run ${command('registration close')} or ${command('members-only on')}${where} before you start it. If you turned off the small-community mode or ended invitations, they are valid again, so repeat that too.`;
}

const membersWarning =
  'whoever left a private channel or a group after the backup, or was removed, banned or demoted, has their access back. The website asks the managers of private channels to check their members. Suspend or delete channels again if you had done so.';

const usernamesWarning =
  'if the site federates, whoever takes the username of an account that was created or renamed after the backup gets its follows and direct messages from other servers. Let those members sign up or rename themselves again before you admit anyone else.';

const erasedNames: Partial<Record<EventType, string>> = {
  AccountDeleted: 'account',
  PostDeleted: 'post',
  MessageDeleted: 'message',
  RecordDeleted: 'record',
  InvitationEnded: 'invitation',
};

export function describePoint(recovery: RecoveryPreview): string[] {
  const { lastKept, omitted, carriedOver, undoneRestrictions } = recovery;
  const describe = ({ time, events }: RecordedCommit) => `${toIsoTime(Math.floor(time))} (${events[0].type})`;
  const carried = [...new Set(carriedOver.flatMap(({ rule }) => ('keeps' in rule ? rule.keeps : [])))];
  return [
    `Kept:    ${counted(lastKept.commit, 'commit')}, up to ${describe(lastKept)}`,
    `Omitted: ${omitted.first ? `${counted(omitted.commits, 'commit')}, from ${describe(omitted.first)}` : 'nothing'}`,
    ...(carried.length > 0 ? [`Kept from after the point: ${carried.join('; ')}`] : []),
    ...describeRestrictions('Later deletions, edits and restrictions that are kept:', carriedOver, recovery),
    ...describeObjections(carriedOver, recovery),
    ...describeRestrictions('Later deletions, edits and restrictions that are undone:', undoneRestrictions, recovery),
  ];
}

export function describeImports({ imports, logId }: RecoveryPreview): string[] {
  const lines = imports.map(({ startedAt, commits, firstCommit }) => {
    const before = formatPosition({ logId: logId as LogId, commit: firstCommit - 1, index: 0 });
    return `  ${toIsoTime(Math.floor(startedAt))}  --until ${before}  (${counted(commits, 'commit')})`;
  });
  return lines.length > 0 ? ['Recent imports, and the point just before each:', ...lines] : [];
}

export function findWarnings(recovery: RecoveryPreview & Partial<RecoveredSystem>, directory?: string): string[] {
  const { omitted, repairs, accounts, backupTime, hasTables = true, missingImages = 0, logFaults = [] } = recovery;
  const erased = new Map<string, number>();
  for (const [stream, all] of repairs)
    for (const repair of all) {
      if (repair === 'password') continue;
      const isChannel = repair.type === 'AccountDeleted' && isChannelId(streamOwner(stream)!);
      const name = isChannel ? 'channel' : (erasedNames[repair.type] ?? 'account setting');
      erased.set(name, (erased.get(name) ?? 0) + 1);
    }
  const emptied = recovery.reserved.flatMap(({ handle, isDeleted }) => (isDeleted ? [] : `@${handle}`));
  const withoutPassword = [...repairs].filter(([, all]) => all.includes('password')).map(([stream]) => `@${accounts.get(stream)}`);

  return [
    ...describeUnreadable(recovery),
    ...recovery.settledHandles.displaced.map(
      ({ former, handle }) =>
        `@${former} belongs to its earlier holder again, so the account that took it is now @${handle}. Give it another handle with "starling user rename".`,
    ),
    emptied.length > 0 &&
      `other servers know these later accounts, so they remain, but empty and without a password: ${emptied.join(', ')}. Give each owner a link from "starling user link".`,
    omitted.hasMigration &&
      'rows that were migrated after the point are undone, including their deletions and edits, so begin the next migration with a complete, current export. The users and channels that it creates again lack the bans, blocks, roles, privacy settings and deletions that only Starling had.',
    backupTime &&
      `all deletions, suspensions, blocks, and changes of passwords and usernames since the backup of ${backupTime} are undone, and cannot be counted.`,
    backupTime && membersWarning,
    backupTime && usernamesWarning,
    backupTime && settingsWarning(directory),
    omitted.backdated > 0 &&
      `a clock was wrong, so the omitted part includes ${counted(omitted.backdated, 'commit')} with an earlier time. To choose the point exactly, use an id from "starling events".`,
    erased.size > 0 &&
      `erased content cannot come back, and stays deleted or is reset: ${list([...erased])}. An earlier backup may have it.`,
    withoutPassword.length > 0 &&
      `these users need a password reset, because their password of that time was erased: ${withoutPassword.join(', ')}.`,
    omitted.hasLegacyRows &&
      'the point is before an upgrade that moved email addresses, invitations and privacy settings into the log, so these may be lost. Recover from a backup that was made before that upgrade instead.',
    !hasTables &&
      'the database of the source was not found, so sessions and the other state tables are empty. If it still exists, set DATABASE_URL and recover again.',
    missingImages > 0 &&
      `the source lacks the files of ${counted(missingImages, 'image')}, which "starling verify --media" lists. If it uses STARLING_MEDIA, set that and recover again. Otherwise, an earlier backup may have them.`,
    ...logFaults.map(({ says, examples }) => `the recovered log has ${says} (${examples[0]}). Check it with "starling verify".`),
  ].flatMap((warning) => (warning ? `Warning: ${warning}` : []));
}

/** For a restore, which cannot know what it undoes. */
export function restoreWarnings(savedAt: string, directory?: string): string[] {
  return [
    `whatever happened after ${savedAt}, the time of the backup, may be undone, including deletions, erasures, suspensions, blocks, and changes of passwords and usernames. Repeat those before you open the site.`,
    membersWarning,
    settingsWarning(directory),
    'scheduled posts that are overdue at the first start are not published, and wait for their authors. Later ones are published, even if their authors canceled them after the backup, so ask your members to check them.',
    'if the site federates, the posts and direct messages that were waiting for other servers are not sent. Deletions and blocks are.',
    usernamesWarning,
  ].map((warning) => `Warning: ${warning}`);
}

function list(counts: readonly (readonly [name: string, count: number])[]): string {
  return counts.flatMap(([name, count]) => (count > 0 ? counted(count, name) : [])).join(', ');
}

function describeUnreadable({ damage, accounts, channelNames }: RecoveryPreview): string[] {
  if (damage === undefined || (damage.unreadable.length === 0 && damage.isEndCertain)) return [];
  const what = [damage.unreadable.length > 0 && nameCommits(damage.unreadable), !damage.isEndCertain && 'the end of the log'];
  const owners = damage.streams.flatMap((stream) => {
    if (streamOwner(stream) === undefined) return `the site (${stream})`;
    if (channelNames.has(stream)) return `channel ${streamOwner(stream)}`;
    return accounts.has(stream) ? `@${accounts.get(stream)}` : [];
  });
  const whose = owners.length > 0 ? ` This concerns at least ${owners.join(', ')}.` : '';
  return [
    `${what.filter(Boolean).join(' and ')} cannot be read, so a block or another restriction there is not kept.${whose} To avoid that, run "starling log repair" first.`,
  ];
}
