import { strippedScript } from './scripts';
import { FlowDatabase } from '../../core/flow/flow-database';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan, FilePlan } from '../../core/plan';
import { Download, downloadScript, downloadVariables, parseDestination } from '../../workloads/cluster/downloads';

/*
 * The steps before the start script of JobManagers and TaskManagers.
 */

const ADD_JARS_SCRIPT = 'add-jars.sh';
const FILL_SECRETS_SCRIPT = 'fill-secrets.sh';
const WRITE_LOGINS_SCRIPT = 'write-logins.sh';

/** A database with a base table. */
export type JdbcDatabase = Required<FlowDatabase>;

/** Returns the name under which the driver's service file has the user of a database. */
export function serviceName({ name }: JdbcDatabase): string {
  return name.replace('/', '.');
}

/** Returns a component that downloads the jars, and has them on its class path. */
export function withJars(component: ComponentPlan, jars: Download[]): ComponentPlan {
  if (jars.length === 0) return component;
  return {
    ...withStep(component, [strippedScript(ADD_JARS_SCRIPT), downloadScript()], downloadVariables(jars)),
    destinations: jars.map(({ url }) => parseDestination(url)),
  };
}

/** Returns a component whose JDBC driver finds the logins of the databases in files. */
export function withLogins(component: ComponentPlan, databases: JdbcDatabase[]): ComponentPlan {
  if (databases.length === 0) return component;
  const lines = databases.map((each) => {
    const { host, port, database, userVariable, passwordVariable } = each.jdbc;
    return [serviceName(each), host, port, database, userVariable, passwordVariable].join(' ');
  });
  return withStep(component, [strippedScript(WRITE_LOGINS_SCRIPT)], { DATABASE_LOGINS: lines.join('\n') });
}

/** Returns a component that replaces the references to these variables in its statements, if it has statements. */
export function withSecrets(component: ComponentPlan, names: string[]): ComponentPlan {
  if (names.length === 0 || !component.program) return component;
  return withStep(component, [strippedScript(FILL_SECRETS_SCRIPT)], { SQL_SECRETS: names.join(' ') });
}

/** The first of `files` is the step. It executes the command that follows it. */
function withStep(component: ComponentPlan, files: FilePlan[], variables: Record<string, string>): ComponentPlan {
  const [shell, ...script] = component.command!;
  return {
    ...component,
    command: [shell, `${component.runPath}/files/${files[0].name}`, ...script],
    files: [...component.files!, ...files],
    environment: { ...component.environment, ...variables },
  };
}

/** @throws if a component has a step, because the operator starts the image's entry point instead of its command */
export function refuseStepsWithOperator(path: string, { files = [] }: ComponentPlan): void {
  const has = (script: string) => files.some(({ name }) => name === script);
  if (has(WRITE_LOGINS_SCRIPT)) {
    refuse({
      path,
      what: 'statements',
      problem: "a database is no base table with the operator, whose pods can't write the password file of the driver",
      change: 'remove operator, or create that table in a program in Python or Java, which reads PGPASSWORD',
    });
  }
  if (has(FILL_SECRETS_SCRIPT)) {
    refuse({
      path,
      what: 'statements',
      problem: "the operator's pods can't replace ${env:...} in them",
      change: 'remove operator, or create that table in a program in Python or Java',
    });
  }
  if (has(ADD_JARS_SCRIPT)) {
    refuse({
      path,
      what: 'jars',
      problem: "the operator's pods can't download jars",
      change: 'build an image with them in /opt/flink/lib and remove jars, or remove operator',
    });
  }
}
