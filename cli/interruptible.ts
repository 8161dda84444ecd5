import { terminal } from './terminal.ts';

/** Makes or follows a change. After Ctrl-C, prints the warning, because the change may take effect all the same. */
export const interruptible = async <T>(warning: string, change: () => Promise<T>): Promise<T> => {
  const leave = (): void => {
    terminal.say('', warning);
    process.exit(130);
  };
  process.once('SIGINT', leave);
  try {
    return await change();
  } finally {
    process.off('SIGINT', leave);
  }
};
