import { spawnSync } from 'node:child_process';

const unshare = ['unshare', '--map-current-user', '--pid', '--ipc', '--net', '--mount-proc', '--kill-child'];

/** Returns the prefix that runs a command in namespaces of its own, as a container does. It is empty where that is not permitted. */
export function inContainer(): string[] {
  return spawnSync(unshare[0]!, [...unshare.slice(1), 'true']).status === 0 ? unshare : [];
}
