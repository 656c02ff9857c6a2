import { readFile, realpath } from 'node:fs/promises';
import { dirname } from 'node:path';
import { exists } from './exists.ts';

/** docker/Dockerfile creates this. Other containers, such as a development environment, may last as long as a machine. */
const imageMarker = '/.starling-image';

/** Whether Starling runs in its own image, and `path` is on no volume, so that it ends with the container. The path need not exist. */
export async function endsWithContainer(path: string): Promise<boolean> {
  if (!(await exists(imageMarker))) return false;
  const real = await resolveExisting(path);
  const mounts = (await readFile('/proc/self/mountinfo', 'utf8')).trim().split('\n').map(parseMount);
  // A later mount hides an earlier one.
  const mount = mounts.findLast(({ point }) => point === '/' || `${real}/`.startsWith(`${point}/`));
  // A volume is a folder of the host, which can be in memory too. The container's own tmpfs is mounted whole.
  return mount?.point === '/' || (mount?.type === 'tmpfs' && mount.root === '/');
}

function parseMount(line: string): { readonly root: string; readonly point: string; readonly type: string } {
  const fields = line.split(' ');
  return { root: fields[3]!, point: fields[4]!.replaceAll('\\040', ' '), type: fields[fields.indexOf('-') + 1]! };
}

const resolveExisting = (path: string): Promise<string> => realpath(path).catch(() => resolveExisting(dirname(path)));
