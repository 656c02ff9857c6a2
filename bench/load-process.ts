import { runArrival, type ArrivalPlan } from './arrival-load.ts';
import { serveCalls } from './calls.ts';
import { runLoad, type LoadPlan } from './load.ts';
import { runResumes, type ResumePlan } from './resume-load.ts';

// The load runs in a process of its own, so that it shares no event loop and no heap with the system it measures.
const handlers = {
  run: (plan: LoadPlan) => runLoad(plan),
  resume: (plan: ResumePlan) => runResumes(plan),
  arrival: (plan: ArrivalPlan) => runArrival(plan),
};
export type LoadCalls = typeof handlers;

serveCalls(handlers);
