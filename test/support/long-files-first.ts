import { BaseSequencer, type TestSpecification } from 'vitest/node';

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

/** In a fresh clone, Vitest starts the largest files first. A long file that starts last would leave the other workers idle. */
export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).toSorted((a, b) => Number(isLong(b)) - Number(isLong(a))),
    );
  }
}
