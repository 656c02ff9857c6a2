import type { Jobs } from '../model/jobs/job.ts';
import { registerRule } from './rule/requirement.ts';

export const jobs: Jobs = ({ extension, systemStreams }) =>
  extension ? [{ name: 'required extension', sends: false, prepare: () => registerRule(extension, systemStreams) }] : [];
