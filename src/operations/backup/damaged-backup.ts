import type { Damage } from '../../platform/damage.ts';
import { exists } from '../../platform/disk/exists.ts';
import { assertReplaceable } from './archive.ts';

/**
 * Returns the file that `--force` may replace. A backup of damaged data goes beside an earlier backup. Even if that has damage too, it may
 * be the only sound copy of what has been damaged since.
 * @throws {OperationFailed}
 */
export async function chooseReplaceable(file: string, damage: readonly Damage[]): Promise<string> {
  if (damage.length === 0 || !(await exists(file))) return file;
  const beside = file.replace(/(?:\.tar\.gz|\.tgz)?$/, '.damaged$&');
  await assertReplaceable(beside);
  return beside;
}
