import path from 'node:path';

/** Replaces `infra/constructs/files.ts` in the npm package, where all files are in the library's folder. */
export const root = import.meta.dirname;

/** The value of `codeVersion()` when the package was built. */
declare const CODE_VERSION: string;
export const codeVersion = (): string => CODE_VERSION;

export const functionCode = (): string => path.join(root, 'functions');
