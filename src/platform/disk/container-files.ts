import { readFile, realpath } from 'node:fs/promises';
import { dirname } from 'node:path';
import { exists } from './exists.ts';

/** docker/Dockerfile creates this. Other containers, such as a development environment, may last as long as a machine. */
const imageMarker = '/.starling-image';

/** Whether Starling runs in its own image, and `path` is on no volume, so that it ends with the container. The path need not exist. */
export async function endsWithContainer(path: string): Promise<boolean> {
  if (!(await exists(imageMarker))) return false;
  const real = await resolveExisting(path);
  const mounts = (await readFile('/proc/mounts', 'utf8')).split('\n').map((line) => line.split(' '));
  // A later mount hides an earlier one.
  const [, point, type] = mounts.findLast(([, at]) => at === '/' || `${real}/`.startsWith(`${at?.replaceAll('\\040', ' ')}/`)) ?? [];
  return point === '/' || type === 'tmpfs';
}

const resolveExisting = (path: string): Promise<string> => realpath(path).catch(() => resolveExisting(dirname(path)));
