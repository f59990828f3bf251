/*
 * `survives` as a validation plugin of the cdk8s CLI.
 * Source: https://github.com/cdk8s-team/cdk8s-cli/blob/2.x/src/plugins/validation.ts
 */

import { fullNameOf } from './accepted';
import { parseArguments } from './arguments';
import { EVENT_WORDS, VERDICT_WORDS } from './report';
import { conclusionOf, Result, resultOf } from './result';
import { wrong } from '../../core/manifests/read/usage-error';
import { Place } from '../repository/places';

/** The `properties` in cdk8s.yaml. They are the options of the command. */
interface Properties {
  readonly require?: string | string[];
  readonly strict?: boolean;
  readonly accepted?: string;
}

interface Violation {
  readonly ruleName: string;
  readonly recommendation: string;
  readonly fix: string;
  readonly violatingResources: {
    readonly resourceName: string;
    readonly manifestPath: string;
    readonly locations: string[];
  }[];
}

/** The parts of the CLI's context that the plugin uses. */
interface Context {
  readonly manifests: readonly string[];
  readonly report: {
    addViolation(violation: Violation): void;
    submit(status: 'success' | 'failure', metadata?: Record<string, string>): void;
  };
}

const PROPERTIES = ['require', 'strict', 'accepted'];

export class Survives {
  private readonly words: string[];

  public constructor(properties: Properties) {
    const unknown = Object.keys(properties).find((key) => !PROPERTIES.includes(key));
    if (unknown !== undefined) {
      wrong('cdk8s.yaml', 'properties of Survives', unknown, PROPERTIES.join(', '), 'correct or remove it');
    }
    const { require: events = [], strict = false, accepted } = properties;
    if (typeof strict !== 'boolean') {
      wrong('cdk8s.yaml', 'strict', `'${strict}'`, 'true or false', 'write strict: true');
    }
    const required = [events].flat().map((list) => `--require=${list}`);
    if (required.length === 0) {
      wrong(
        'cdk8s.yaml',
        'properties of Survives',
        'no require',
        'the events that each system must survive',
        'write require: node,drain=pauses',
      );
    }
    this.words = [
      ...required,
      ...(strict ? ['--strict'] : []),
      ...(accepted === undefined ? [] : [`--accepted=${accepted}`]),
    ];
    parseArguments(this.words);
  }

  public async validate({ manifests, report }: Context): Promise<void> {
    const result = resultOf({ ...parseArguments(this.words), inputs: manifests });
    for (const violation of violationsOf(result)) report.addViolation(violation);
    report.submit(result.passed ? 'success' : 'failure', { Result: conclusionOf(result) });
  }
}

function violationsOf({ failures, open, strict }: Result): Violation[] {
  const resource = (reference: string, place: Place | undefined, locations: string[]) => ({
    resourceName: reference.replace(/^\w+\//, ''),
    manifestPath: place?.file ?? '',
    locations,
  });
  return [
    ...failures.map(({ system, event }) => {
      const { verdict, reason, change = '', fields, place } = system.events[event];
      const locations = fields.map(({ object, path, value }) => `${object} ${path}: ${value ?? 'not set'}`);
      const ruleName = `${fullNameOf(system)}, ${EVENT_WORDS[event]}: ${VERDICT_WORDS[verdict]}`;
      return {
        ruleName,
        recommendation: reason,
        fix: change,
        violatingResources: [resource(system.objects[0], place, locations)],
      };
    }),
    ...(strict ? open : []).map(({ name, object = name, reason, next, place }) => ({
      ruleName: `${name}: not judged`,
      recommendation: reason,
      fix: next,
      violatingResources: [resource(object, place, [`line ${place?.line}`])],
    })),
  ];
}
