import { Sandbox } from '../../../render/builtin/scripts/sandbox';

export const SCRIPTS = ['systems/postgresql/scripts'];

/** Returns the sandbox of the current test, which is removed after it. */
export function sandboxOfEachTest(prepare: (box: Sandbox) => void): () => Sandbox {
  let box: Sandbox;
  beforeEach(() => {
    box = new Sandbox();
    prepare(box);
  });
  afterEach(() => box.remove());
  return () => box;
}

export function callsOf(box: Sandbox, program: string): string[] {
  return box.calls().filter((call) => call.startsWith(`${program} `));
}
