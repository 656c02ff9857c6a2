import type { EventType } from '../../events/event-types.ts';
import { nameCommits } from '../../operations/log-repair/commits.ts';
import type { Loss } from '../../operations/log-repair/give-up/give-up.ts';
import type { BackupUse } from '../../operations/log-repair/plan-repair.ts';
import type { RepairReport } from '../../operations/log-repair/repair-log.ts';
import { counted } from '../../text/counted.ts';

const precautionTexts: Partial<Record<EventType, string>> = {
  AccountSuspended: 'suspended',
  PasswordChanged: 'password removed',
  HandleClaimed: 'reserved as a generated handle',
  HandleChanged: 'had the same handle as another account, which now belongs only to the one that took it last',
  DeletionCanceled: "a migration's deletion canceled",
  PostRemovalExtended: 'removed posts can be restored for another 30 days',
  MembersOnlyEnabled: 'members-only access turned on',
  RegistrationModeChanged: 'registration closed',
  OperatorsChanged: 'appointed operators removed',
  SmallCommunitySet: 'small-community mode turned off',
  LinkPreviewsSet: 'link previews turned off',
  ChannelCreatorsSet: 'creation of channels turned off',
  OutboundBlocked: 'outbound traffic blocked',
};

const withoutOriginalDatabase =
  'Warning: the restored backup has no usable read models, so giving up commits can undo deletions and blocks. If the original site still exists, repair that instead or, for a cluster, repair a fresh restore with --original-database.';

export function describeRepair(report: RepairReport): string[] {
  const { total, backups, unread, corrected, withheld, isEndInDoubt, isEndUnknown, loss, databaseFailure, isRepaired } = report;
  const end = isEndUnknown
    ? `The end of the log is lost, and no database shows how long it was: set DATABASE_URL if the site has one. Commit ${total} stands for everything after ${new Date(loss!.commits.at(-1)!.time).toISOString()}. Giving it up undoes all of that as a restore does, including deletions and blocks.`
    : `The end of the log was damaged. There is no trace of a commit after number ${total}.`;
  const damaged = backups.reduce((sum, { taken }) => sum + taken.length, corrected.length - withheld.length + (loss?.commits.length ?? 0));
  return [
    `Checked ${counted(total, 'commit')}: ${damaged === 0 ? 'none' : damaged.toLocaleString('en-US')} damaged or missing.`,
    ...[...Map.groupBy(backups, ({ name }) => name)].map(([name, uses]) => describeBackup(name, uses)),
    ...unread.map((problem) => `Warning: ${problem}`),
    ...(loss && backups.length === 0 ? ['No backup was consulted. If you have one, name it with --from.'] : []),
    ...(withheld.length > 0
      ? [
          `The content of ${nameCommits(withheld)} may have been deleted and erased since, so that copy cannot be used. A newer backup would save it.`,
        ]
      : []),
    ...(corrected.length > 0 ? [`The checksum located a flipped bit in ${nameCommits(corrected)}, so no backup is needed for that.`] : []),
    ...(isEndInDoubt ? [end] : []),
    ...(databaseFailure ? [`The database could not be opened, so the log was not compared with it: ${databaseFailure}`] : []),
    ...(loss ? describeLoss(loss, isRepaired) : []),
    ...(loss && report.lacksOriginalDatabase ? [withoutOriginalDatabase] : []),
  ];
}

/** A continuous backup is used once for each of its full backups. */
function describeBackup(name: string, uses: readonly BackupUse[]): string {
  const taken = uses.flatMap((use) => use.taken).toSorted((a, b) => a - b);
  const { problem } = uses.find((use) => use.problem !== 'unreadable') ?? uses[0]!;
  if (taken.length > 0) return `Found ${nameCommits(taken)} in ${name}.`;
  if (problem === 'unreadable') return `${name} contains no readable event log.`;
  return problem ? `${name} is from another site, or from a copy that has diverged.` : `${name} has no commit that the log lacks.`;
}

function describeLoss({ commits, types, recreated, precautions, nameOf }: Loss, isDone: boolean): string[] {
  const lines = [`${isDone ? 'Gave up' : 'There is no usable copy of'} ${counted(commits.length, 'commit')}:`];
  for (const [stream, own] of Map.groupBy(commits, (commit) => commit.stream)) {
    const legible = [...new Set(own.flatMap(({ legibleTypes }) => legibleTypes))].join(', ');
    const what = `${nameCommits(own.map(({ commit }) => commit))}, written after ${new Date(own[0]!.time).toISOString()}`;
    lines.push(`  ${stream ? nameOf(stream) : 'unknown owner'}: ${what}${legible && ` (${legible})`}`);
  }
  if (types.size > 0) lines.push(`Lost events: ${[...types].map(([type, count]) => `${count} ${type}`).join(', ')}.`);
  const unknown = commits.filter(({ isWitnessed }) => !isWitnessed).map(({ commit }) => commit);
  if (unknown.length > 0) lines.push(`The read models do not know what ${nameCommits(unknown)} held.`);

  const sections = [
    [`These events ${isDone ? 'were' : 'would be'} recreated from the read models:`, recreated, {}],
    [
      `A restriction may be lost, so these precautions ${isDone ? 'were' : 'would be'} taken (see docs/running/repair.md):`,
      precautions,
      precautionTexts,
    ],
  ] as const;
  for (const [heading, additions, texts] of sections) {
    if (additions.length > 0) lines.push(heading);
    for (const [stream, own] of Map.groupBy(additions, (addition) => addition.stream)) {
      const names = own.map(({ event }) => (texts as typeof precautionTexts)[event.type] ?? event.type);
      lines.push(`  ${nameOf(stream)}: ${[...new Set(names)].join(', ')}`);
    }
  }
  return lines;
}
