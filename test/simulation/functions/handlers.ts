import { readdirSync } from 'node:fs';
import type { Runtime } from '../../../functions/middleware/runtime.ts';
import type { LambdaHandler } from '../../../functions/middleware/step.ts';

/** The code of a function, before it is connected to a world. */
export interface Code {
  readonly inWorld: (world: Runtime) => LambdaHandler;
}

const present = new URL('../../../functions/handlers/', import.meta.url);

/**
 * Every handler of a directory by the name of its construct: `PromoteRegion` is `promote-region.ts`.
 * @default `functions/handlers`
 */
export const loadHandlers = async (directory = present): Promise<ReadonlyMap<string, Code>> => {
  const files = readdirSync(directory).filter((file) => file.endsWith('.ts'));
  return new Map(
    await Promise.all(files.map(async (file): Promise<[string, Code]> => [nameOf(file), await load(file, directory)])),
  );
};

const load = async (file: string, directory: URL): Promise<Code> => {
  const module: Record<string, unknown> = await import(new URL(file, directory).href);
  const step = Object.values(module).find(isCode);
  if (!step) throw new Error(`${file} exports no step`);
  return step;
};

const isCode = (value: unknown): value is Code =>
  typeof value === 'object' && value !== null && typeof Reflect.get(value, 'inWorld') === 'function';

const nameOf = (file: string): string =>
  file.replace(/\.ts$/, '').replace(/(?:^|-)([a-z])/g, (_, letter: string) => letter.toUpperCase());
