import { homedir } from 'node:os';
import { join } from 'node:path';
import { SSMClient } from '@aws-sdk/client-ssm';
import { externalDataInterceptor } from '@smithy/core/config';
import type { HttpHandler, HttpRequest, HttpResponse } from '@smithy/core/protocols';
import type { HttpHandlerOptions } from '@smithy/types';
import { omitSignatures, type SigningConfig } from './unsigned.ts';

/** The options that an intercepted command passes to its request handler. */
export interface Passed extends HttpHandlerOptions {
  /**
   * A key that orders the requests of one instant. It is unique within a run, and the same when the run is repeated.
   */
  readonly turn?: () => string;
  /** The answer to the first attempt, which was already made without the SDK. */
  readonly told?: (request: HttpRequest) => Promise<HttpResponse>;
}

/** The parts of an SDK client and a command that are used here. */
export interface Sent {
  readonly client: { readonly config: SigningConfig & { readonly [name: string]: unknown } };
  readonly command: { readonly input: object; readonly constructor: { readonly name: string } };
  /** Sends the command through the SDK. */
  readonly send: (passed: Passed) => Promise<unknown>;
}

/** Handles a command in place of the SDK. The caller gets its result. */
export type Interceptor = (sent: Sent) => Promise<unknown>;

const interceptors = new WeakMap<HttpHandler, Interceptor>();

/** From now on, `intercept` handles every command of the clients that use this handler. */
export const withInterceptor = (handler: HttpHandler, intercept: Interceptor): HttpHandler => {
  interceptors.set(handler, intercept);
  return handler;
};

type Send = (this: Sent['client'], command: Sent['command'], options?: object, callback?: unknown) => unknown;

/**
 * Makes it possible to intercept the SDK clients of this process. All of them share one `send`, which is replaced once.
 */
export const interceptSdkClients = (): void => {
  const prototype: object = Object.getPrototypeOf(SSMClient.prototype);
  const original: Send = Reflect.get(prototype, 'send');
  const send: Send = function (command, options, callback) {
    omitSignatures(this.config);
    const intercept = interceptors.get(this.config.requestHandler);
    if (!intercept || callback !== undefined) return original.call(this, command, options, callback);
    const own = async (passed: Passed) => original.call(this, command, { ...options, ...passed });
    return intercept({ client: this, command, send: own });
  };
  Reflect.set(prototype, 'send', send);
};

/**
 * Makes SDK clients see empty files in place of the machine's AWS profiles. Reading real files takes real time while
 * virtual time goes on, and their content must not affect a run.
 */
export const hideSharedConfig = (): void => {
  const { AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE, HOME = homedir() } = process.env;
  externalDataInterceptor.interceptFile(AWS_CONFIG_FILE ?? join(HOME, '.aws', 'config'), '');
  externalDataInterceptor.interceptFile(AWS_SHARED_CREDENTIALS_FILE ?? join(HOME, '.aws', 'credentials'), '');
};
