import type { Stage } from '../stage/stage.ts';
import { WaitTimeout } from '../stage/wait-timeout.ts';
import type { ActTools } from './act.ts';
import { runsIn } from './readings/offers.ts';

const questions = ({ see }: Stage, region: string): number =>
  see.pages(region).filter(({ detail }) => String(detail?.subject).startsWith('APPROVE?')).length;

/** Starts a run. If the run requests approval, a second person approves. */
export const startAndApprove = async (
  stage: Stage,
  region: string,
  request: Readonly<Record<string, unknown>>,
): Promise<void> => {
  const before = questions(stage, region);
  await stage.people.start(region, request);
  const isAsked = () => questions(stage, region) > before;
  await stage.until('a question', isAsked, { within: 30_000, every: 1_000 }).catch((error: unknown) => {
    if (!(error instanceof WaitTimeout)) throw error;
  });
  if (isAsked()) await stage.people.approve(region, 'bob');
};

/**
 * Starts the run that a Region's pages last offered, or a run without options if they offered none. `edits` replace the
 * placeholders of an override.
 */
export const startOffered =
  (edits: object) =>
  async (stage: Stage, region: string, { pages }: ActTools): Promise<void> => {
    const offered = pages.filter((page) => page.region === region).flatMap((page) => runsIn(page) ?? []);
    const { input, ...last } = offered.at(-1) ?? { region, input: {} };
    await stage.people.start(last.region, { ...input, ...('override' in input && edits) });
  };
