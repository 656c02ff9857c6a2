// Each of these files takes about a minute of CPU time or more. CI cannot run them all within its time limit, so it runs one
// group, chosen by the commit, so that a failure can be repeated. Every other run includes them all.

/** The groups cost about the same. */
const groups = [
  [
    'system/manual/feature-tutorial',
    'system/system-copy',
    'system/log-editions-crashes',
    'system/clips',
    'system/cli-process',
    'cluster/erasure-markers',
    'integration/operations/erase/run',
    'integration/projections/snapshots',
    'api/mastodon/cached-timelines-lists.slow',
  ],
  [
    'system/erase-crashes',
    'system/backup-read-models',
    'system/cli-data',
    'system/deployment/tutorial',
    'network/instance/media/clips.slow',
    'network/growth.slow',
    'cluster/move-system',
    'cluster/erase-failures',
    'lab/small-site',
  ],
  [
    'system/background-jobs',
    'system/extension-tables',
    'system/recover',
    'system/erasure-markers',
    'system/image-operations',
    'system/installed',
    'system/images',
    'integration/projections/replay',
    'integration/operations/verify',
    'browser/running-app',
    'cluster/jetstream-editions-failures',
  ],
];

/** The files that the run for this commit hash leaves out. */
export function scenariosLeftOut(commit: string | undefined): string[] {
  if (!commit) return [];
  const chosen = Number.parseInt(commit.slice(0, 7), 16) % groups.length;
  return groups.flatMap((files, index) => (index === chosen ? [] : files.map((file) => `test/${file}.test.ts`)));
}
