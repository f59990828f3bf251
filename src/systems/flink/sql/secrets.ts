import { parseOptions, parseStatementsWithHints } from './statements';
import { refuse } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { isSecretSetting } from '../../../core/props/embedded-password';
import { StreamRequest } from '../../../workloads/stream/stream-request';

/*
 * Secrets in the options of a script. Flink SQL can't read variables, so scripts/fill-secrets.sh replaces them.
 */

/** A password in a JAAS configuration, whatever the name of its login module is. */
const JAAS_PASSWORD = /password ?= ?("|'')(?!\$\{)[^"']/i;
/** A reference to an environment variable. Some connectors have placeholders in lower case, without `env:`. */
const VARIABLE_REFERENCE = /\$\{(?:env:(\w+)|([A-Z_][A-Z\d_]*))\}/g;

/**
 * Returns the variables of `pods.secretVariables` that the options refer to, also in hints and in ALTER TABLE.
 * @throws if an option has a secret as text, or a reference that nothing replaces
 */
export function resolveSecrets({ path, pods, databases = [] }: StreamRequest, script: string): string[] {
  const declared = (pods?.secretVariables ?? []).map(({ name }) => name);
  checkSecretReferences(path, script, [...declared, ...databases.flatMap(({ jdbc }) => jdbc?.passwordVariable ?? [])]);
  const hasKafkaProvider = script.includes('EnvVarConfigProvider');
  const used = new Set<string>();
  for (const options of parseStatementsWithHints(script).map(parseOptions)) {
    for (const [option, value] of Object.entries(options)) {
      for (const [reference, variable, withoutPrefix] of value.matchAll(VARIABLE_REFERENCE)) {
        if (variable !== undefined && hasKafkaProvider && option.startsWith('properties.')) continue;
        if (declared.includes(variable)) {
          used.add(variable);
          continue;
        }
        refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, `option ${option}`, {
          path,
          what: 'statements',
          problem: `nothing replaces the variable, so '${option}' has the literal text ${reference}`,
          change: suggestLogin(options, variable ?? withoutPrefix),
        });
      }
      if (!isReadableSecret(option, value)) continue;
      refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, `option ${option}`, {
        path,
        what: 'statements',
        problem: `the value of '${option}' is readable in the manifests and in the log of the JobManagers`,
        change: suggestLogin(options, 'PASSWORD'),
      });
    }
  }
  return [...used];
}

/** Unlike in arguments, `$(NAME)` stays text in the statements. */
function checkSecretReferences(path: string, script: string, secrets: string[]): void {
  const name = secrets.find((secret) => script.includes(`$(${secret})`));
  if (name === undefined) return;
  refuse({
    path,
    what: 'statements',
    problem: `nothing replaces $(${name}) in SQL, so the job gets this text instead of the secret`,
    change: suggestLogin({}, name),
  });
}

function suggestLogin(options: Record<string, string>, variable: string): string {
  const bySecret = `write \${env:${variable}} in the option, and pods: { secretVariables: [{ name: '${variable}', secretName: '...', key: '...' }] }`;
  return options.url?.startsWith('jdbc:postgresql:')
    ? `add the database to reads or writes, and replace the address and the login by LIKE \`<cluster>/<database>\`. Or ${bySecret}`
    : bySecret;
}

function isReadableSecret(option: string, value: string): boolean {
  if (value.search(VARIABLE_REFERENCE) >= 0 || /^\$\{[^}]*\}$/.test(value)) return false;
  return isSecretSetting(option, value) || (option.endsWith('jaas.config') && JAAS_PASSWORD.test(value));
}
