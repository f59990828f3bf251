import { Effect, KnownKind } from '../../../core/changes/known-kind';
import { unionOfKeys, asMap } from '../../../core/manifests/value';
import { SpecChange } from '../../../operators/custom-resources/spec-change';

/*
 * Changes of the resources of Kubeflow's Spark operator: internal/controller/sparkapplication/event_filter.go and
 * internal/controller/scheduledsparkapplication/controller.go at the tag v2.5.2 of
 * https://github.com/kubeflow/spark-operator.
 */

/** The operator submits the application again for each change of another field, even if it has ended. */
const NO_RESUBMIT_FIELDS = ['suspend', 'timeToLiveSeconds'];

function specFieldNames({ before, after }: SpecChange): string[] {
  return unionOfKeys(asMap(before.spec), asMap(after.spec));
}

export const APPLICATION_KIND: KnownKind = {
  deletionEffect: 'its driver and its executors are deleted',
  consequences: SpecChange.consequences((change) => {
    const fields = specFieldNames(change).filter((field) => !NO_RESUBMIT_FIELDS.includes(field));
    const [previousRestartPolicy] = change.values('restartPolicy.type');
    return [
      ...change.effectIfChanged(
        Effect.RESTARTED,
        'suspend',
        'the operator deletes the driver of a suspended application, and submits it again when it is resumed',
      ),
      ...(previousRestartPolicy === 'Always'
        ? change.effectIfChanged(
            Effect.RESTARTED,
            fields,
            'the operator deletes the driver and submits the program again; a stream continues from its checkpoint',
          )
        : change.effectIfChanged(
            Effect.RUN_AGAIN,
            fields,
            'the operator stops the run and starts it from its beginning, even if it has already succeeded: to do that on purpose, declare another run',
          )),
    ].map((consequence) => ({ ...consequence, stopsWork: true }));
  }),
};

export const SCHEDULE_KIND: KnownKind = {
  deletionEffect: 'its runs are deleted with it, including an active one',
  consequences: SpecChange.consequences((change) => [
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      ['schedule', 'timeZone'],
      'the operator starts the next run at the time that it has already planned, and uses the new schedule after that',
    ),
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'suspend',
      'a schedule that is resumed starts a run immediately if it has missed one',
    ),
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      specFieldNames(change).filter((field) => !['schedule', 'suspend', 'timeZone'].includes(field)),
      'it applies from the next run on',
    ),
  ]),
};
