// Follows docs/tasks/backup.md#restore-one-table, with a table that has many kinds of dependent objects.
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { TABLE } from './commands';
import { Names, TaskWorld } from './world';

const SCHEMA = `
  SET ROLE orders_owner;
  CREATE TABLE countries (code text PRIMARY KEY);
  CREATE TABLE customers (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, number serial UNIQUE, name text, secret text,
    country text REFERENCES countries);
  CREATE INDEX ON customers (lower(name));
  CREATE TABLE invoices (customer int REFERENCES customers ON DELETE SET NULL);
  CREATE TABLE drafts (note text);
  CREATE VIEW names AS SELECT name FROM customers;
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM FROM countries; RETURN NEW; END';
  CREATE TRIGGER touch BEFORE INSERT ON customers FOR EACH ROW EXECUTE FUNCTION touch();
  COMMENT ON TABLE customers IS 'buyers';
  REVOKE SELECT ON customers FROM orders_reader;
  GRANT SELECT (id, name) ON customers TO orders_reader;
  INSERT INTO countries VALUES ('DE'), ('FR');
  INSERT INTO customers (name, secret, country)
    SELECT E'COPY public.\\n' || n, md5(n::text), (ARRAY['DE', 'FR'])[n % 2 + 1] FROM generate_series(1, 20000) n;
  INSERT INTO invoices SELECT generate_series(1, 100);
  ALTER TABLE customers ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
  CREATE POLICY german ON customers USING (country = 'DE');
  RESET ROLE;
  CREATE PUBLICATION captured FOR TABLE customers;`;
const CHECKSUM = "SELECT count(*), md5(string_agg(customers::text, '' ORDER BY id)) FROM customers";
const NEW_CUSTOMER = "INSERT INTO customers (name, country) VALUES ('later', 'DE') RETURNING id";
const ROWS = 20000;

export class CustomersTable {
  /** `names` lead the page's function to the primary. */
  public constructor(
    private readonly world: TaskWorld,
    private readonly names: Names = {},
  ) {}

  public async create(): Promise<void> {
    await this.sql(SCHEMA);
  }

  public sql(statements: string): Promise<string> {
    return this.run(`db psql orders -qAt -c "$(cat <<'SQL'\n${statements}\nSQL\n)"`);
  }

  /** Drops the table, and restores it from the dump. It must not have changed since. */
  public async dropAndRestore(getDump: () => Promise<void>) {
    await this.sql('DROP TABLE drafts');
    const [schema, checksum] = [await this.schema(), await this.sql(CHECKSUM)];
    await this.sql('DROP TABLE customers CASCADE');
    await getDump();
    await this.run(TABLE.listMissing);
    this.deleteLines(/ drafts /);
    await this.run(TABLE.restoreMissing);
    expect(await this.schema()).toBe(schema);
    expect(await this.sql(CHECKSUM)).toBe(checksum);
    expect(Number(await this.sql(NEW_CUSTOMER))).toBeGreaterThan(ROWS);
    expect(this.world.writers.failures).toEqual([]);
    return { rows: ROWS, ...(await this.world.writers.checkKept('postgresql')) };
  }

  /** Deletes rows by mistake, between other changes that must stay. */
  public async deleteAndRestoreRows() {
    await this.sql("UPDATE customers SET name = 'renamed' WHERE id = 2; DELETE FROM customers WHERE id = 3");
    const checksum = await this.sql(CHECKSUM);
    await this.sql("DELETE FROM customers WHERE country = 'DE' AND id BETWEEN 4 AND 10000");
    await this.run(TABLE.loadRows);
    await expect(this.sql('SET ROLE orders_reader; TABLE rescue.customers')).rejects.toThrow('permission denied');
    const output = await this.run(TABLE.insertRows + TABLE.dropCopy);
    expect(await this.sql(CHECKSUM)).toBe(checksum);
    expect(this.world.writers.failures).toEqual([]);
    return { rows: Number(/INSERT 0 (\d+)/.exec(output)![1]), ...(await this.world.writers.checkKept('postgresql')) };
  }

  /** Drops the table while an invoice refers to a customer that is later than the dump. */
  public async restoreWithViolatedKey() {
    await this.sql('INSERT INTO invoices SELECT max(id) FROM customers; DROP TABLE customers CASCADE');
    await this.run(TABLE.listMissing);
    const error = await this.run(TABLE.restoreMissing).catch(String);
    expect(await this.sql("SELECT to_regclass('customers')")).toBe('');
    const [, statement] = /Command was: (ALTER TABLE[^;]*);/.exec(error)!;
    this.deleteLines(/invoices_customer_fkey/);
    await this.run(TABLE.restoreMissing);
    await this.sql(`${statement} NOT VALID`);
    expect(await this.sql(`SELECT count(*) FROM invoices WHERE customer > ${ROWS}`)).toBe('1');
    await expect(this.sql('INSERT INTO invoices VALUES (-1)')).rejects.toThrow('foreign key');
    return { rows: Number(await this.sql('SELECT count(*) FROM customers')) };
  }

  /** Returns all definitions, with their owners and privileges. pg_dump adds a random key. */
  private async schema(): Promise<string> {
    return (await this.run('db pg_dump --schema-only orders')).replace(/^\\(un)?restrict .*/gm, '');
  }

  private deleteLines(pattern: RegExp): void {
    const file = join(this.world.folder, 'missing.list');
    const lines = readFileSync(file, 'utf8').split('\n');
    writeFileSync(file, lines.filter((line) => !pattern.test(line)).join('\n'));
  }

  private run(commands: string): Promise<string> {
    return this.world.run(TABLE.define + commands, this.names);
  }
}
