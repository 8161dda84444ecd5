import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { format } from 'node:util';
import type { InvokeMessage } from './protocol.ts';

/** The context object of one invocation: https://docs.aws.amazon.com/lambda/latest/dg/nodejs-context.html */
export const createInvocationContext = ({ requestId, remainingMs, functionArn }: InvokeMessage): object => {
  const deadline = performance.now() + remainingMs;
  const { env } = process;
  return {
    functionName: env.AWS_LAMBDA_FUNCTION_NAME,
    functionVersion: env.AWS_LAMBDA_FUNCTION_VERSION,
    invokedFunctionArn: functionArn,
    memoryLimitInMB: env.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
    awsRequestId: requestId,
    logGroupName: env.AWS_LAMBDA_LOG_GROUP_NAME,
    logStreamName: env.AWS_LAMBDA_LOG_STREAM_NAME,
    getRemainingTimeInMillis: () => Math.max(0, Math.round(deadline - performance.now())),
  };
};

export type Handler = (event: unknown, context: object) => unknown;

/** Imports a function's module and finds its handler. Throws the same errors as Lambda's Node runtime. */
export const loadHandler = async (codeDirectory: string, handler: string): Promise<Handler> => {
  const base = path.basename(handler);
  const dot = base.indexOf('.');
  const module = path.join(path.dirname(handler), base.slice(0, dot));
  const file = ['.js', '.mjs', '.cjs']
    .map((extension) => path.join(codeDirectory, module + extension))
    .find(existsSync);
  if (dot < 1 || !file) throw runtimeError('Runtime.ImportModuleError', `Error: Cannot find module '${module}'`);
  const handlerExport = getExport(await importFile(file), base.slice(dot + 1));
  if (typeof handlerExport !== 'function')
    throw runtimeError('Runtime.HandlerNotFound', `${handler} is undefined or not exported`);
  if (handlerExport.length >= 3)
    throw runtimeError(
      'Runtime.CallbackHandlerDeprecated',
      'AWS Lambda has removed support for callback-based function handlers starting with Node.js 24.',
    );
  return (event, context) => handlerExport(event, context);
};

const importFile = async (file: string): Promise<object> => {
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    if (error instanceof SyntaxError)
      throw runtimeError('Runtime.UserCodeSyntaxError', `SyntaxError: ${error.message}`);
    throw error;
  }
};

const getExport = (module: object, name: string): unknown => {
  const namedExport = Reflect.get(module, name);
  if (namedExport !== undefined) return namedExport;
  const fallback: unknown = Reflect.get(module, 'default');
  return typeof fallback === 'object' && fallback !== null ? Reflect.get(fallback, name) : undefined;
};

/** The error document of Lambda's Node runtime (aws-lambda-nodejs-runtime-interface-client, `toRapidResponse`). */
export const toFailurePayload = (error: unknown): string => {
  if (error instanceof Error)
    return JSON.stringify({
      errorType: error.name,
      errorMessage: error.message,
      trace: (error.stack ?? '').split('\n'),
    });
  return JSON.stringify({ errorType: typeof error, errorMessage: String(error), trace: [] });
};

/** An error from the runtime itself, as opposed to the function's code. */
export const runtimeError = (name: string, message: string): Error => {
  const error = new Error(message);
  error.name = name;
  error.stack = `${name}: ${message}\n${(error.stack ?? '').split('\n').slice(1).join('\n')}`;
  return error;
};

type EmitLine = (line: string) => void;

const LEVELS = {
  log: 'INFO',
  info: 'INFO',
  debug: 'DEBUG',
  trace: 'TRACE',
  warn: 'WARN',
  error: 'ERROR',
  fatal: 'FATAL',
};

/**
 * Captures a function's output. Each `console` call becomes one log event in the text format of Lambda's Node runtime
 * (time, request id, level, message). Stream output is passed on unchanged, line by line.
 */
export const replaceConsole = (emit: EmitLine, requestId: () => string | undefined): void => {
  for (const [method, level] of Object.entries(LEVELS))
    Object.assign(console, {
      [method]: (...args: unknown[]) =>
        emit([new Date().toISOString(), requestId() ?? 'undefined', level, format(...args)].join('\t')),
    });
  for (const stream of [process.stdout, process.stderr]) Object.assign(stream, { write: createLineWriter(emit) });
};

/** Creates a stream `write` function that emits complete lines. A partial last line is buffered. */
const createLineWriter = (emit: EmitLine) => {
  let partialLine = '';
  return (chunk: string | Uint8Array, ...extraArgs: unknown[]): boolean => {
    const lines = (partialLine + (typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString('utf8'))).split('\n');
    partialLine = lines.pop() ?? '';
    for (const line of lines) emit(line);
    const callback = extraArgs.at(-1);
    if (typeof callback === 'function') process.nextTick(() => callback());
    return true;
  };
};
