/**
 * The request to manage a database that exists, with its tables.
 */
export interface PostgresAdoption {
  /**
   * The role that owns the database before the adoption, as `\l` shows it. The Job refuses a database of another role.
   * This role becomes a member of `ownerRole`, so its clients keep working.
   */
  readonly owner: string;
  /**
   * Objects that the adoption leaves unchanged, as the Job's log names them: `function public.login(pg_catalog.text)`,
   * `policy tenant on public.notes`, `objects of analyst`. A function, view or table keeps its owner, so it works as
   * before, but the program's users can't alter it. To find such objects, the Job reads the function of a policy or
   * trigger, but not the functions that this one calls.
   * @default - none: the Job refuses a database with an object whose effect depends on its owner
   */
  readonly keep?: string[];
}
