import type { IConstruct } from 'constructs';
import { findDeclaringCall, findRunningCall, presentMessage } from './user-calls';

/*
 * Stores warnings in the metadata of constructs, and prints them.
 *
 * Most warnings come from plans and props, which have the path of their construct, but not the construct. The path is
 * looked up in the app that the program has used last.
 */

/** The types of the metadata entries. Programs may read them, so they never change. */
export const WARNING_METADATA = 'cdk8s-data:warning';
export const ACKNOWLEDGEMENT_METADATA = 'cdk8s-data:acknowledgement';
export const AS_ERRORS_METADATA = 'cdk8s-data:warnings-are-errors';

/** The data of a warning's entry. */
export interface LoggedWarning {
  readonly id: string;
  /** The text, which begins with a path and a colon. */
  readonly message: string;
}

/** The data of an acknowledgement's entry. */
export interface LoggedAcknowledgement {
  readonly id: string;
  readonly reason: string;
}

let currentApp: IConstruct | undefined;
const trackedApps = new WeakSet<IConstruct>();
/** The apps whose warnings have been reported as errors. */
const validatedApps = new WeakSet<IConstruct>();
/** The warnings of values such as a platform, which a program may create before its app. The next app gets them. */
const homelessWarnings: LoggedWarning[] = [];
const printedKeys = new Set<string>();

/** Makes the app of a construct the one that gets the next warnings. */
export function trackWarnings({ node: { root } }: IConstruct): void {
  currentApp = root;
  for (const warning of homelessWarnings.splice(0)) addToMetadata(root, warning);
  if (trackedApps.has(root)) return;
  trackedApps.add(root);
  root.node.addValidation(createAppValidation(root));
}

/**
 * Stores a new warning, and prints it unless it is acknowledged or becomes an error. Of the warnings with the same
 * `printKey`, only the first is printed.
 */
export function logWarning(warning: LoggedWarning, printKey?: string): void {
  const construct = findConstruct(warning.message.split(': ')[0]);
  if (construct) {
    if (!addToMetadata(construct, warning)) return;
    // after the validation, while the objects are written, it is too late for an error
    if (treatsWarningsAsErrors(construct) && !validatedApps.has(construct.node.root)) return;
  } else {
    homelessWarnings.push(warning);
  }
  const scope = construct ?? currentApp;
  if (scope && findAcknowledgement(scope, warning.id)) return;
  if (printKey !== undefined) {
    if (printedKeys.has(printKey)) return;
    printedKeys.add(printKey);
  }
  const call = findDeclaringCall(currentApp, warning.message);
  process.stderr.write(`warning: ${presentMessage(formatWithId(warning), findRunningCall() ?? call)}\n`);
}

/** Returns the data of a construct's metadata entries of one type. */
export function readMetadata<Data>({ node }: IConstruct, type: string): Data[] {
  return node.metadata.filter((entry) => entry.type === type).map(({ data }) => data);
}

/** Returns the innermost acknowledgement that applies to a construct's warnings with this ID. */
export function findAcknowledgement({ node }: IConstruct, id: string): LoggedAcknowledgement | undefined {
  return node.scopes
    .flatMap((scope) => readMetadata<LoggedAcknowledgement>(scope, ACKNOWLEDGEMENT_METADATA))
    .filter((acknowledgement) => acknowledgement.id === id)
    .at(-1);
}

/** Returns the construct with a path, or else the innermost of its scopes that exists, but not the app. */
export function findConstruct(path: string): IConstruct | undefined {
  let found: IConstruct | undefined;
  for (const id of path.split('/')) {
    const child = (found ?? currentApp)?.node.tryFindChild(id);
    if (!child) break;
    found = child;
  }
  return found;
}

/** Returns false if the construct has the warning already, because cdk8s validates an app several times. */
function addToMetadata(construct: IConstruct, warning: LoggedWarning): boolean {
  const isNew = readMetadata<LoggedWarning>(construct, WARNING_METADATA).every(
    ({ message }) => message !== warning.message,
  );
  if (isNew) construct.node.addMetadata(WARNING_METADATA, warning);
  return isNew;
}

function treatsWarningsAsErrors({ node }: IConstruct): boolean {
  return node.scopes.some(hasAsErrorsEntry);
}

function hasAsErrorsEntry(construct: IConstruct): boolean {
  return readMetadata(construct, AS_ERRORS_METADATA).length > 0;
}

/** Returns the validation that reports the warnings which are errors. */
function createAppValidation(app: IConstruct) {
  let isRunning = false;
  const validate = (): string[] => {
    trackWarnings(app);
    if (isRunning || !app.node.findAll().some(hasAsErrorsEntry)) return [];
    // cdk8s validates the app first, but the later validations warn too. It collects their errors in its own pass.
    isRunning = true;
    try {
      for (const { node } of app.node.findAll()) node.validate();
    } finally {
      isRunning = false;
    }
    validatedApps.add(app);
    return app.node.findAll().flatMap(warningsAsErrors);
  };
  return { validate };
}

function warningsAsErrors(construct: IConstruct): string[] {
  const receiver = construct.node.scope ? `the construct ${construct.node.path}` : 'the app';
  return readMetadata<LoggedWarning>(construct, WARNING_METADATA)
    .filter(({ id }) => treatsWarningsAsErrors(construct) && !findAcknowledgement(construct, id))
    .map(
      (warning) =>
        `${formatWithId(warning)}\n  or:  Warnings.of(scope).acknowledge('${warning.id}', 'the reason') for ${receiver}, ` +
        'because warnings are errors here',
    );
}

function formatWithId({ id, message }: LoggedWarning): string {
  const [firstLine, ...rest] = message.split('\n');
  return [`${firstLine} [${id}]`, ...rest].join('\n');
}
