import { Credentials, StreamProcessor } from '../../../src';
import { Duty, TaskKind } from '../../../src/core/plan';
import { CustomWorkload } from '../../../src/operators/custom-resources/custom-workload';
import { processor } from '../../systems/flink/operator/render/declare';

const chart = () => processor();
const plan = (of = chart()) => (of.node.findChild('fraud') as StreamProcessor)._plan;
const task = (duty?: Duty) => ({
  name: 'backup',
  kind: TaskKind.JOB,
  image: 'i',
  command: ['c'],
  runAsUser: 1,
  memoryBytes: 1,
  files: [],
  ...(duty && { duty }),
});

test('a task that the operator does itself is accepted, and other tasks are refused', () => {
  const operated = (...duties: Duty[]) =>
    new CustomWorkload(chart(), plan(), { name: 'flink-operator 1.15.0', duties }, []);
  expect(() => operated(Duty.STOP).addTask('backup', () => task(Duty.STOP))).not.toThrow();
  expect(() => operated(Duty.STOP).addTask('backup', () => task())).toThrow(
    'streams: task backup: got a task that flink-operator 1.15.0 does not support, expected none, or one of stop\n  fix: run it with a separate Job',
  );
  expect(() => operated().addTask('backup', () => task(Duty.STOP))).toThrow(
    'got a task that flink-operator 1.15.0 does not support, expected none\n  fix: run it with a separate Job',
  );
});

describe('a topic or user that is declared later', () => {
  const topic = (pieces: number) => ({ name: 'orders', pieces, copies: 3, settings: {} });
  const user = { name: 'web', credentials: Credentials.CERTIFICATE, rights: [] };
  const inside = (kind: string, name: string, spec: any) => ({
    apiVersion: 'example.com/v1',
    kind,
    metadata: { name },
    spec,
  });

  test("becomes one of the operator's resources, with the values at synthesis", () => {
    const workload = new CustomWorkload(
      chart(),
      plan(),
      {
        name: 'log-operator 1.0.0',
        duties: [],
        content: ({ name }, content) => inside('Topic', content.name, { of: name, pieces: content.pieces }),
        principal: ({ name }, principal) => inside('User', principal.name, { of: name }),
      },
      [],
    );
    let pieces = 1;
    workload.addContent(() => topic(pieces));
    workload.addPrincipal(() => user);
    pieces = 12;
    expect(workload.object('Topic', 'orders').toJson().spec).toEqual({ of: 'fraud', pieces: 12 });
    expect(workload.object('User', 'web').toJson().spec).toEqual({ of: 'fraud' });
  });

  test('is not rendered if the operator has no resource for it', () => {
    const workload = new CustomWorkload(chart(), plan(), { name: 'flink-operator 1.15.0', duties: [] }, [
      inside('Job', 'fraud', {}),
    ]);
    workload.addContent(() => topic(1));
    workload.addPrincipal(() => user);
    expect(() => workload.object('Topic', 'orders')).toThrow('got Topic orders, expected one of Job fraud');
  });
});

test('a plan with a task that the operator does not support is refused', () => {
  expect(
    () =>
      new CustomWorkload(
        chart(),
        { ...plan(), tasks: [task()] },
        { name: 'flink-operator 1.15.0', duties: [Duty.STOP] },
        [],
      ),
  ).toThrow('streams: task backup');
});
