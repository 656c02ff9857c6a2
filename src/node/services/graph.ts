import { MutedWords } from '../../network/graph/filters/muted-words.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

export function createGraph({ ports }: Wiring): Pick<JobServices, 'mutedWords'> {
  return { mutedWords: new MutedWords(ports.database, ports.clock) };
}
