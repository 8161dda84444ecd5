import { type Behaviour, defaultCacheBehaviour } from '../../sandbox/aws/services/elasticache/settings.ts';
import { oneOf } from '../simulation/dice.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import type { Serverless } from './story.ts';

/** Assumptions about undocumented AWS behaviour for serverless caches. A story uses one set throughout. */
export type Answers = Partial<
  Pick<
    Behaviour,
    'serverlessExport' | 'showsExporting' | 'serverlessStates' | 'unknownServerlessSnapshot' | 'serverlessFromS3'
  >
>;

const times = <Value>(count: number, value: Value): Value[] => Array(count).fill(value);

/**
 * A restore can succeed in most stories, because only those stories reach a proof and the operations that depend on it.
 */
export const drawAnswers = (dice: () => number): Answers => ({
  serverlessExport: oneOf(
    [...times(4, 'folder' as const), ...times(4, 'several' as const), 'flat', 'bare', 'unexpected'],
    dice,
  ),
  showsExporting: dice() < 0.5,
  serverlessStates: oneOf(['lower', 'upper'], dice),
  unknownServerlessSnapshot: oneOf(['not-found', 'empty'], dice),
  serverlessFromS3: oneOf([...times(10, 'loads' as const), 'refused', 'create-failed', 'empty', 'first-file'], dice),
});

export const applyAnswers = ({ services }: SimulatedWorld, answers: Answers = {}): void => {
  Object.assign(services.elasticache.behaviour, answers);
};

/** Derives what backups and restores can do under these assumptions. */
export const deriveAbilities = (answers: Answers = {}): Serverless => {
  const { serverlessExport: layout, serverlessFromS3: loading } = { ...defaultCacheBehaviour, ...answers };
  const isLoaded = loading === 'loads' || (loading === 'first-file' && layout !== 'several');
  const canExport = layout !== 'unexpected';
  return { canExport, canLoad: canExport && isLoaded, loadsPart: loading === 'first-file' && !isLoaded };
};
