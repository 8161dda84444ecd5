/** The identity that signed a request. Unknown credentials act as the account's administrator. */
export type Principal =
  | { readonly kind: 'administrator' }
  /** The role of a deployed function, schedule or state machine. Its synthesised policies determine its permissions. */
  | {
      readonly kind: 'role';
      readonly roleArn: string;
      /**
       * The session name of the assumed role, as shown in access-denied messages. For a function, this is the function
       * name.
       */
      readonly session?: string;
    };

/** The origin of a request: a simulated Region, or `outside` for the machine that runs the sandbox. */
export type Place = string | 'outside';

/** A request that was parsed and authorised. */
export interface Call {
  readonly service: ServiceId;
  readonly operation: string;
  /** The Region of the endpoint that serves the call (`us-east-1` for Route 53). */
  readonly region: string;
  readonly from: Place;
  readonly account: string;
  readonly principal: Principal;
  readonly requestId: string;
  /**
   * Whether the caller's policies also allow this operation's action, or `action`, on another resource. `*` means all
   * resources. Some responses depend on this: DescribeAlarms omits composite alarms unless it is allowed on `*`.
   */
  readonly allows: (resourceArn: string, action?: string) => boolean;
}

/** Signing names, as in the credential scope of a signature and in IAM actions (`states`, not `sfn`). */
export type ServiceId =
  | 'elasticache'
  | 'ec2'
  | 'ecs'
  | 'kms'
  | 'monitoring'
  | 'route53'
  | 'ssm'
  | 'states'
  | 'sns'
  | 'sqs'
  | 'events'
  | 'lambda'
  | 'dynamodb'
  | 'sts'
  | 'logs'
  | 's3'
  | 'secretsmanager';

/**
 * Handles one operation. Input and output have the shapes of the SDK commands. Throws `AwsError` to reject the call.
 */
// biome-ignore lint/suspicious/noExplicitAny: each service file types its own inputs from the SDK.
export type Operation = (input: any, call: Call) => unknown;

/** A simulated AWS service, covering all Regions. */
export interface Service {
  readonly id: ServiceId;
  /**
   * Keyed by operation name (`DescribeAlarms`). Any other operation gets the service's own "unknown operation" error.
   */
  readonly operations: Readonly<Record<string, Operation>>;
}

/**
 * An error with the same wording as the real service. `code` is the wire code (the awsQuery code for query services).
 */
export class AwsError extends Error {
  override readonly name = 'AwsError';
  readonly code: string;
  readonly status: number;
  /** Extra members of the modelled error shape, for example Route 53's `messages`. */
  readonly members: Readonly<Record<string, unknown>>;

  constructor(code: string, message: string, options: { status?: number; members?: Record<string, unknown> } = {}) {
    super(message);
    this.code = code;
    this.status = options.status ?? 400;
    this.members = options.members ?? {};
  }
}

/**
 * Identifies the caller that caused an effect, for the effect's history entry. The call's entry has the same
 * `requestId`.
 */
export const describeEffectCause = ({ principal, requestId }: Partial<Pick<Call, 'principal' | 'requestId'>>) => ({
  ...(principal && { principal: principal.kind === 'role' ? principal.roleArn : 'administrator' }),
  ...(requestId !== undefined && { requestId }),
});
