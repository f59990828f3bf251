// The claims of the suite `postgresql-adoption`.
import { Claim, claim } from '../../../harness/claim';

const EXPERIMENTS = {
  'serves':
    'a client writes and reads throughout an adoption. No old role gains or loses access, later migrations work, and other databases are unchanged',
  'obstacles':
    'one run reports all obstacles and changes nothing; after its advice, functions and views return the same',
  'prerequisites':
    'the Job names a missing database, another owner and missing privileges, and succeeds after its advice',
  'resumes':
    'the old application works before each statement of the Job. A held lock is named, and killed Jobs end in the same state as an undisturbed one',
  'later-jobs': "with `adopt`, later Jobs take over the old owner's new tables; without it, grants still reach them",
  'administrator':
    'two databases of the administrator are adopted, and one of the superuser, whose catalogs stay closed',
  'undo': 'the commands of docs/postgresql/moving-in.md restore the owners and the access, and a second adoption works',
};

export const ADOPTION_CLAIMS: readonly Claim[] = [15, 18].flatMap((major) =>
  Object.entries(EXPERIMENTS).map(([name, done]) =>
    claim('postgresql-adoption')(`${name}-${major}`, 'grants', [], `version ${major}: ${done}`),
  ),
);
