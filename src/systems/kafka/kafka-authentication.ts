import { ISecret } from 'cdk8s-plus-27';

/**
 * Options of password authentication.
 */
export interface KafkaScramOptions {
  /**
   * A Secret in the cluster's namespace with the password under the key `password`.
   * @default - a random password is created in the cluster, in the Secret `<cluster>-<user>-password`
   */
  readonly secret?: ISecret;
}

/**
 * How a user authenticates.
 */
export class KafkaAuthentication {
  /** Mutual TLS (mTLS), with a client certificate from the same issuer as the cluster's certificates. */
  public static certificate(): KafkaAuthentication {
    return new KafkaAuthentication(false);
  }

  /** With a password (SCRAM-SHA-512) over an encrypted connection. */
  public static scram(options: KafkaScramOptions = {}): KafkaAuthentication {
    return new KafkaAuthentication(true, options.secret?.name);
  }

  /** Whether the user has a password. */
  public readonly password: boolean;
  /** The name of your own Secret with the password. Undefined for a generated password or a certificate. */
  public readonly secretName?: string;

  private constructor(password: boolean, secretName?: string) {
    this.password = password;
    this.secretName = secretName;
  }
}
