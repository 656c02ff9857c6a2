import { hash } from 'node:crypto';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isGuard } from '../guard-files.ts';
import { readDeadline } from './sampler.ts';

/** Files that are short in lines but take minutes. */
const longFiles = [
  'network/growth.slow',
  'network/privacy-canary.slow',
  'network/privacy-canary-channels.slow',
  'system/released-sets',
  'federation/simulation.slow',
  'media/clips.slow',
  'browser/features',
];

const isLong = ({ moduleId }: TestSpecification): boolean => longFiles.some((name) => moduleId.endsWith(`/${name}.test.ts`));

/** A long file that starts last would leave the other workers idle. */
const rankOf = (file: TestSpecification): number => (isGuard(file.moduleId) ? 0 : 2) + (isLong(file) ? 0 : 1);

/** A deadline cuts off the last files, which must not be the same ones on every turn. */
function shuffle(files: readonly TestSpecification[], root: string): TestSpecification[] {
  const keyOf = ({ moduleId }: TestSpecification) => hash('sha1', `${process.env['STARLING_SAMPLE']}${moduleId.slice(root.length)}`);
  return files.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
}

/** Starts the guards and the long files first. */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rest = readDeadline(process.env) === Infinity ? sorted : shuffle(sorted, this.ctx.config.root);
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      rest.filter((file) => file.project === project).toSorted((a, b) => rankOf(a) - rankOf(b)),
    );
  }
}
