import { existsSync } from 'fs';
import { checkConsistent, GivenAnswers, parseAnswer, parseAnswers, withDefaultAnswers } from './answers';
import { Arguments, Setting } from './arguments';
import { DecisionInput } from './decision';
import { DeclaredInput, readDeclarations } from './declarations';
import { joinWithConjunction, isListQuestion, QuestionName, questionsOf } from './questions';
import { recordPath, readRecord, readRecords, StoredRecord } from './record/store';
import { refuseSystem, findSystemByName, SYSTEM_PROFILES } from './systems';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { CostItem } from '../../support/cost/model';
import { SystemProfile } from '../../support/decide/profile';
import { refuse } from '../command/arguments';
import { DEFAULT_FOLDER, findDefaultFolder } from '../command/inputs';

/** The input of a decision, with its name and its record. */
export interface DecisionSubject extends DecisionInput {
  readonly name: string;
  readonly file: string;
  /** The existing record. It is not read if a program's decision is only printed. */
  readonly record?: StoredRecord;
  /** The answers that `--set` changed. */
  readonly overriddenQuestions: readonly QuestionName[];
  /** The workloads in the manifests that have this decision. */
  readonly items?: readonly CostItem[];
}

interface Subjects {
  readonly subjects: readonly DecisionSubject[];
  readonly warnings: readonly string[];
}

/** Returns the decisions that a command line asks for, with its answers applied. */
export function loadSubjects(options: Arguments): Subjects {
  const system = options.subject === undefined ? undefined : findSystemByName(options.subject);
  const { subjects, warnings } = system
    ? { subjects: [subjectForSystem(system, options)], warnings: [] }
    : subjectsFromFolder(options);
  for (const { name } of options.settings) {
    if (subjects.some((subject) => questionsOf(subject.system).includes(name))) continue;
    const [{ system: first }] = subjects;
    refuse(`--set ${name}, which does not affect ${first.title}`, joinWithConjunction(questionsOf(first)), 'remove it');
  }
  return { subjects: subjects.map((subject) => withSettings(subject, options.settings)), warnings };
}

/**
 * Returns the subject for a system that is named on the command line, with the answers from its record if it has one.
 */
function subjectForSystem(
  system: SystemProfile,
  { recordName = system.id, recordsFolder, mode }: Arguments,
): DecisionSubject {
  const file = recordPath(recordsFolder, recordName);
  const record = readRecord(file);
  if (record === undefined) return { system, given: {}, name: recordName, file, overriddenQuestions: [] };
  const { result } = record;
  if (result.system === system.id && result.from === 'answers') return subjectFromRecord(record);
  if (mode === 'print') return { system, given: {}, name: recordName, file, overriddenQuestions: [] };
  return throwUsageError(
    file,
    'record',
    `the decision of ${result.from === 'program' ? 'a program' : 'a team'} about ${result.system}`,
    `one for the command decide ${system.id}`,
    `choose another name with --name${result.from === 'program' ? `, or remove ${system.id} from the command` : ''}`,
  );
}

function subjectFromRecord(record: StoredRecord): DecisionSubject {
  const { name, file, result } = record;
  const system = findSystemByName(result.system) ?? refuseSystem(file, result.system);
  return { system, given: parseAnswers(file, system, result.answers), name, file, record, overriddenQuestions: [] };
}

function subjectFromProgram(declared: DeclaredInput, { recordsFolder, mode }: Arguments): DecisionSubject {
  const {
    system,
    declaration: { name },
  } = declared;
  const file = recordPath(recordsFolder, name);
  const record = mode === 'print' ? undefined : readRecord(file);
  if (record && record.result.system !== system.id) {
    throwUsageError(
      file,
      'record',
      `a decision about ${record.result.system}`,
      `one about ${system.id}`,
      `rename the file, or write decision: { name: '${name}-${system.id}' }`,
    );
  }
  return { ...declared, name, file, record, overriddenQuestions: [] };
}

function subjectsFromFolder(options: Arguments): Subjects {
  const { subject, mode, recordsFolder: folder } = options;
  if (
    subject !== undefined &&
    subject !== '-' &&
    !/[./\\]/.test(subject) &&
    subject !== DEFAULT_FOLDER &&
    !existsSync(subject)
  ) {
    refuseSystem('cdk8s-data', subject);
  }
  if (options.recordName !== undefined) {
    refuse(
      '--name without a system',
      'a system, because a program names its own records',
      "write decision: { name: '...' } in the program",
    );
  }
  if (options.settings.length > 0 && mode !== 'print') {
    refuse(
      `--set with --${mode}, but without a system`,
      'a system, because the record of a program follows the program',
      'change decision in the program, or name a system',
    );
  }
  const records = subject === undefined ? readRecords(folder) : [];
  // records need no manifests, so other files in the working directory must not get in their way
  const input = subject ?? (records.length > 0 ? DEFAULT_FOLDER : findDefaultFolder());
  const declarations = subject !== undefined || existsSync(input) ? readDeclarations(input, options.exclude) : [];
  const programs = declarations.map((declared) => subjectFromProgram(declared, options));
  const others = records.filter(({ name }) => !programs.some((one) => one.name === name));
  const orphans = others.filter(({ result }) => result.from === 'program');
  if (orphans.length > 0 && programs.length === 0 && mode === 'check') {
    throwUsageError(
      orphans[0].file,
      'record',
      `no declaration in ${input}`,
      'the manifests of its program',
      'run cdk8s synth first, or delete the record if the system is gone',
    );
  }
  const subjects = [...programs, ...others.filter((record) => !orphans.includes(record)).map(subjectFromRecord)];
  if (subjects.length === 0) {
    throwUsageError(
      input,
      'decisions',
      existsSync(input) || input === '-' ? 'no workload with the prop decision' : 'no such folder',
      'manifests with one, or a system',
      `add decision: {} to a workload and run cdk8s synth, or name a system: ${SYSTEM_PROFILES.map(({ id }) => id).join(', ')}`,
    );
  }
  return {
    subjects,
    warnings: orphans.map(
      ({ file }) => `${file}: no workload in ${input} has this decision. Delete the record if the system is gone`,
    ),
  };
}

function withSettings(subject: DecisionSubject, settings: readonly Setting[]): DecisionSubject {
  const { system } = subject;
  const relevant = settings.filter(({ name }) => questionsOf(system).includes(name));
  const given = relevant.reduce((before, setting) => withSetting(system, before, setting), subject.given);
  checkConsistent(subject.name, given);
  return { ...subject, given, overriddenQuestions: relevant.map(({ name }) => name) };
}

function withSetting(system: SystemProfile, given: GivenAnswers, { name, operator, text }: Setting): GivenAnswers {
  if (operator === '=') {
    const { [name]: _, ...others } = given;
    return text.toLowerCase() === 'default' ? others : { ...others, [name]: parseAnswer('--set', system, name, text) };
  }
  if (!isListQuestion(name)) {
    return refuse(
      `--set ${name}${operator}${text}`,
      `${operator} only for knows, needs and accept`,
      `write --set ${name}=${text}`,
    );
  }
  const items = parseAnswer('--set', system, name, text);
  const kept = withDefaultAnswers(system, given)[name].filter((item) => !items.includes(item));
  return { ...given, [name]: [...kept, ...(operator === '+=' ? items : [])].sort() };
}
