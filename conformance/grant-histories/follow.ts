// Applies a history to a server, and compares its logins and privileges with each declaration, and with the output
// of `cdk8s-data access`.
import { generatedSecret, ownSecret } from './declaration';
import { FAULTS, Level, RESOURCES, Step, User } from './history';
import { Outcome, Stage } from './stage';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { ListedRight, listedRights } from '../harness/listed-rights';
import { Figures } from '../harness/record';

export interface Login {
  readonly user: string;
  readonly password: string;
}

/** `login` if the server accepts it, and `<action> <resource>` for each permitted action. */
export type Access = string[];

export interface Subject {
  readonly stage: Stage;
  /** The actions that each level must permit. */
  readonly actions: Partial<Record<Level, string[]>>;
  /** For each action that `access` prints, those that it must permit. */
  readonly listedActions: Record<string, string[]>;
  /** Whether a Job sets the passwords. Otherwise the server reads the Secrets, and a broken one locks its user out. */
  readonly hasSetupJob: boolean;
  declare(step: Step): KubeObject[];
  apply(step: Step): Promise<Outcome>;
  /** Tries all actions on all resources. Only a refused login or permission may fail. */
  probe(logins: Login[]): Promise<Access[]>;
}

export function writeSecrets({ secrets }: Stage, { users, broken }: Step): void {
  for (const { name, password } of users) {
    if (password) secrets.set(ownSecret(name), name === broken?.user ? FAULTS[broken.fault] : { password });
  }
}

function declaredAccess({ actions }: Subject, { users }: Step, user: User): Access {
  const { grants } = users.find(({ name }) => name === user.successorOf) ?? user;
  const access = ['login'];
  for (const resource of RESOURCES) {
    const level = grants[resource];
    if (level) access.push(...actions[level]!.map((action) => `${action} ${resource}`));
  }
  return access;
}

function listedAccess({ listedActions }: Subject, rights: ListedRight[], user: string): Access {
  const ofUser = rights.filter((right) => right.user === user);
  const permitted = ofUser.flatMap(({ name = '', actions }) =>
    actions.flatMap((action) => listedActions[action]).map((action) => `${action} ${name.replace(/:\*$/, '')}`),
  );
  return ofUser.length === 0 ? [] : ['login', ...permitted];
}

export async function follow(subject: Subject, steps: Step[]): Promise<Figures> {
  /** The passwords that each user has had, the newest first. */
  const passwords = new Map<string, string[]>();
  let admitted: string[] = [];
  let rejected = 0;
  let listedLogins = 0;
  for (const [at, step] of steps.entries()) {
    const { users, broken } = step;
    writeSecrets(subject.stage, step);
    const { code, out, err } = await subject.apply(step);
    const context = `in step ${at}, ${JSON.stringify(step)}\n${out}${err}`;

    const intact = users.filter(({ name }) => name !== broken?.user);
    for (const { name, password = subject.stage.secrets.get(generatedSecret(name))?.password } of intact) {
      expected(password !== undefined, `${name} has no Secret ${context}`);
      passwords.set(name, [...new Set([password!, ...(passwords.get(name) ?? [])])]);
    }
    const kept = admitted.filter((name) => name === broken?.user && subject.hasSetupJob);
    admitted = [...intact.map(({ name }) => name), ...kept];

    const logins = [...passwords].flatMap(([user, all]) => all.slice(0, 2).map((password) => ({ user, password })));
    const found = await subject.probe(logins);
    const rights = listedRights(subject.declare(step));
    for (const [index, { user, password }] of logins.entries()) {
      const isValid = admitted.includes(user) && password === passwords.get(user)![0];
      const declared = isValid
        ? declaredAccess(
            subject,
            step,
            users.find(({ name }) => name === user)!,
          )
        : [];
      const [got, wanted, listed] = [found[index], declared, listedAccess(subject, rights, user)].map(
        (access) => access.sort().join(', ') || 'no login',
      );
      expected(got === wanted, `${user} with '${password}': got ${got}, expected ${wanted} ${context}`);
      if (isValid || !users.some(({ name }) => name === user)) {
        expected(got === listed, `${user}: got ${got}, but access lists ${listed} ${context}`);
        listedLogins++;
      }
      if (!isValid) rejected++;
    }
    expected(code === (broken && subject.hasSetupJob ? 1 : 0), `exit code ${code} ${context}`);
    expected(!broken || err.includes(broken.user), `the log does not name the user ${context}`);
  }
  return { passes: steps.length, rejected, listedLogins };
}
