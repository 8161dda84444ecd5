import type { HttpHandler, HttpRequest } from '@smithy/core/protocols';
import type { Config } from '../../../functions/contract/config.ts';
import { readSettings } from '../../../functions/middleware/settings.ts';
import type { LambdaContext, LambdaHandler } from '../../../functions/middleware/step.ts';
import type { Deadlines } from '../../../functions/middleware/transport.ts';
import { type DirectCall, type DirectCallResult, getServingRegion } from '../../../sandbox/aws/front.ts';
import type { FunctionSpec, RoleCredentials } from '../../../sandbox/lambda.ts';
import { finishCall } from './bypass.ts';
import type { Code } from './handlers.ts';
import { logLines, meterLines } from './lines.ts';
import { asked, directServiceOf, isFirstAttempt, isJournalWrite, traceOf } from './requests.ts';
import { type Passed, type Sent, withInterceptor } from './sending.ts';
import type { Surroundings } from './surroundings.ts';
import { networkWhile } from './surroundings.ts';
import { unsigned } from './unsigned.ts';

export interface ContainerOptions {
  readonly code: Code;
  readonly spec: FunctionSpec;
  readonly config: Config;
  readonly credentials: RoleCredentials;
}

/**
 * A function with its SDK clients, as in a warm execution environment. Creating SDK clients is the most expensive part
 * of a short run, so later runs reuse the container unless it is `worn`. What a function remembers of earlier calls
 * expires with time. Its clients' only state is the retry quota, which only retries use up.
 */
export class Container {
  readonly handle: LambdaHandler;
  /**
   * Whether no other run may use the container, because it runs other code, left work unfinished, remembers a task
   * definition, or has used up some of its clients' retry quota.
   */
  worn = false;
  /**
   * Whether the function has ended. If so, its remaining code has no effect, and nothing that it awaits ever resolves.
   */
  dead = false;
  /** The current invocation. Without an invocation, the container is frozen. */
  invocation: LambdaContext | undefined;
  readonly #frozen: (() => void)[] = [];
  readonly #credentials: RoleCredentials;
  #around: Surroundings | undefined;
  #calls = 0;

  constructor({ code, spec, config, credentials }: ContainerOptions) {
    this.#credentials = credentials;
    const settings = readSettings({ ...spec.environment, AWS_REGION: spec.region }, config);
    const clock = {
      now: () => new Date(this.#surroundings.clock.now()),
      sleep: (ms: number) =>
        this.#whileAlive(
          () =>
            new Promise<void>((resolve) => {
              this.#surroundings.clock.after(ms, resolve);
            }),
        ),
    };
    const say = (line: string): void => {
      if (!this.dead) this.#surroundings.say(line);
    };
    this.handle = code.inWorld({
      settings,
      clock,
      log: logLines(spec.environment.POWERTOOLS_SERVICE_NAME ?? spec.name, { clock, say }),
      meter: meterLines({ clock, say }),
      transport: (deadlines) => unsigned(this.#handler(deadlines)),
      credentials,
      onPage: (page) => this.#around?.onPage(page),
      network: networkWhile(
        (work) => this.#whileAlive(work),
        () => this.#surroundings.network,
      ),
    });
  }

  /** Lends the container to a run. */
  enter(around: Surroundings): void {
    this.#around = around;
  }

  /** Ends the run's use of the container, which must not keep the run's world in memory. */
  leave(): void {
    this.#around = undefined;
    this.invocation = undefined;
    this.#frozen.length = 0;
  }

  /** Always set while the code of a live container runs. */
  get #surroundings(): Surroundings {
    if (!this.#around) throw new Error('a function ran outside every run');
    return this.#around;
  }

  /** Begins an invocation. As in Lambda, work that an earlier invocation left unfinished continues now. */
  begin(invocation: LambdaContext): void {
    this.invocation = invocation;
    for (const thaw of this.#frozen.splice(0)) thaw();
  }

  /** Ends the invocation. The code does not run again before the next invocation. */
  end(): void {
    this.invocation = undefined;
  }

  #whenAwake(work: () => void): void {
    if (this.invocation) work();
    else this.#frozen.push(work);
  }

  /** Does the work. The result never arrives if the container is dead, and waits while it is frozen. */
  #whileAlive<T>(work: () => Promise<T>): Promise<T> {
    if (this.dead) return never();
    const around = this.#around;
    const alive = () => !this.dead && this.#around === around;
    return new Promise((resolve, reject) => {
      const begun = () =>
        work().then(
          (value) => this.#whenAwake(() => alive() && resolve(value)),
          (error) => this.#whenAwake(() => alive() && reject(error)),
        );
      this.#whenAwake(() => alive() && void begun());
    });
  }

  #handler(deadlines: Deadlines): HttpHandler {
    const handler: HttpHandler = {
      metadata: { handlerProtocol: 'http/1.1' },
      destroy: () => {},
      updateHttpClientConfig: () => {},
      httpHandlerConfigs: () => ({}),
      // The SDK hands the options of `send` to the handler.
      handle: (request: HttpRequest, passed: Passed = {}) =>
        this.#whileAlive(() => this.#handle(request, { deadlines, passed })),
    };
    return withInterceptor(handler, (sent) => this.#whileAlive(() => this.#send(sent, deadlines)));
  }

  /** One attempt of the SDK, as bytes. */
  async #handle(request: HttpRequest, { deadlines, passed }: { deadlines: Deadlines; passed: Passed }) {
    const first = isFirstAttempt(request);
    if (!first) this.worn = true;
    if (first && passed.told) return { response: await passed.told(request) };
    request.headers['x-amzn-trace-id'] = traceOf(this.invocation);
    await this.#surroundings.turn(passed.turn ?? noKey);
    const answer = await this.#surroundings.transport(deadlines).handle(request);
    await this.#surroundings.answered(isJournalWrite(request));
    return answer;
  }

  /**
   * Makes the call without the SDK if the run allows it. Then only a call that is rejected or fails goes through the
   * SDK.
   */
  async #send({ client, command, send }: Sent, deadlines: Deadlines): Promise<unknown> {
    const { bypassesSdk, turn } = this.#surroundings;
    const operation = command.constructor.name.replace(/Command$/, '');
    const invocation = this.invocation?.awsRequestId;
    const service = directServiceOf(client.config.serviceId, operation);
    // Equal calls keep this order, although a cold SDK client may let the second one overtake the first.
    const position = String(++this.#calls).padStart(12, '0');
    const region = getServingRegion(service ?? '', await asked(client.config.region));
    const key = () =>
      `${invocation} ${client.config.serviceId} ${region} ${operation} ${JSON.stringify(command.input)} ${position}`;
    if (operation === 'DescribeTaskDefinition') this.worn = true;
    if (!bypassesSdk() || !service) return await send({ turn: key });

    await turn(key);
    const { accessKeyId } = this.#credentials;
    const call = { service, operation, region, input: command.input, accessKeyId, invocation };
    return await finishCall({ command, send: (passed) => send({ ...passed, turn: key }) }, this.#ask(call, deadlines));
  }

  async #ask(call: DirectCall, deadlines: Deadlines): Promise<DirectCallResult> {
    const { ask, answered } = this.#surroundings;
    const result = await ask(call, deadlines);
    await answered(call.service === 'dynamodb' && /^(Put|Update|Delete)Item$/.test(call.operation));
    return result;
  }
}

const noKey = (): string => '';
const never = (): Promise<never> => new Promise(() => {});
