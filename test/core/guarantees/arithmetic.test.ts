import { capped, copies, member, plan, voters, ZONE } from './plans';
import { evenShare, majorityOf, toleratedFailures } from '../../../src/core/guarantees/arithmetic';
import { maxCopiesLost } from '../../../src/core/guarantees/loss';
import { verifyPlan } from '../../../src/core/guarantees/verify';
import { Domain, WorkloadPlan } from '../../../src/core/plan';
import { fc } from '../../seeded';

const ZONES = ['a', 'b', 'c', 'd', 'e'];

/**
 * Returns all ways to distribute n members to z zones with at most `cap` in each, as the number of members per zone.
 */
function placements(n: number, z: number, cap: number): number[][] {
  if (z === 1) {
    return n <= cap ? [[n]] : [];
  }
  const all: number[][] = [];
  for (let here = 0; here <= Math.min(n, cap); here++) {
    for (const rest of placements(n - here, z - 1, cap)) {
      all.push([here, ...rest]);
    }
  }
  return all;
}

/**
 * Returns all ways in which a zone-aware system may distribute the copies of a piece: it uses every zone before it uses
 * one twice.
 */
function spreads(copiesOfPiece: number, members: number[]): number[][] {
  const inUse = members.filter((n) => n > 0).length;
  return placements(copiesOfPiece, members.length, copiesOfPiece)
    .filter((c) => c.every((n, i) => n <= members[i]))
    .filter((c) => c.filter((n) => n > 0).length === Math.min(copiesOfPiece, inUse));
}

/** Returns all ways to distribute the copies to any members. */
function anywhere(copiesOfPiece: number, members: number[]): number[][] {
  return placements(copiesOfPiece, members.length, copiesOfPiece).filter((c) => c.every((n, i) => n <= members[i]));
}

function broken(p: WorkloadPlan, ...ids: string[]): boolean {
  return verifyPlan(p, p.name).errors.some((line) => ids.some((id) => line.includes(`[${id}]`)));
}

test('n voters tolerate the loss of floor((n-1)/2), and one more than an odd number tolerates no further loss', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 99 }), (n) => {
      expect(toleratedFailures(n)).toBe(Math.floor((n - 1) / 2));
      // Any two majorities overlap. Two smaller sets may not.
      expect(2 * majorityOf(n)).toBeGreaterThan(n);
      expect(2 * (majorityOf(n) - 1)).toBeLessThanOrEqual(n);
      if (n % 2 === 1) {
        expect(toleratedFailures(n + 1)).toBe(toleratedFailures(n));
      }
    }),
  );
});

test('with any number of voters in two zones, the loss of a zone may break the majority', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 99 }), (n) => {
      expect(evenShare(n, 2)).toBeGreaterThan(toleratedFailures(n));
      const p = plan({
        guarantees: ZONE,
        site: { zones: ['a', 'b'] },
        components: [member({ replicas: n, placement: capped(evenShare(n, 2)) })],
        groups: [voters(n)],
      });
      const complaint = verifyPlan(p, 'x').errors.find((line) => line.includes('quorum/majority'));
      expect(complaint).toContain('one of two zones always holds half of the voters or more');
    }),
  );
});

test('quorum/majority gives the same result as a simulation of every placement and every lost zone', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 7 }),
      fc.integer({ min: 2, max: 5 }),
      fc.integer({ min: 1, max: 7 }),
      (n, z, cap) => {
        fc.pre(cap * z >= n);
        const p = plan({
          guarantees: ZONE,
          site: { zones: ZONES.slice(0, z) },
          components: [member({ replicas: n, placement: capped(cap) })],
          groups: [voters(n)],
        });
        const canBreak = placements(n, z, cap).some((zones) => zones.some((lost) => 2 * (n - lost) <= n));
        expect(broken(p, 'quorum/majority')).toBe(canBreak);
      },
    ),
    { numRuns: 300 },
  );
});

test('maxCopiesLost() is never less than the worst result of a simulation of every placement', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 8 }),
      fc.integer({ min: 2, max: 4 }),
      fc.integer({ min: 1, max: 5 }),
      fc.integer({ min: 1, max: 8 }),
      fc.boolean(),
      (n, z, pieces, cap, spread) => {
        fc.pre(cap * z >= n && pieces <= n);
        const group = copies({ copies: pieces, spreadOver: spread ? Domain.ZONE : undefined });
        const p = plan({
          guarantees: ZONE,
          site: { zones: ZONES.slice(0, z) },
          components: [member({ replicas: n, placement: capped(cap) })],
          groups: [group],
        });
        const worst = Math.max(
          ...placements(n, z, cap)
            .flatMap((zones) => (spread ? spreads : anywhere)(pieces, zones))
            .map((c) => Math.max(...c)),
        );
        const claimed = maxCopiesLost({ ...p, guarantees: { ...p.guarantees, ...ZONE } }, group);
        expect(claimed).toBeGreaterThanOrEqual(worst);
        // The number is exact without spreading, and if each zone has the same number of members.
        if (!spread || cap * z === n) {
          expect(claimed).toBe(worst);
        }
      },
    ),
    { numRuns: 300 },
  );
});

test('if a plan satisfies the rules, no lost zone and no drain stops the service or loses a write', async () => {
  await fc.assert(
    fc.property(
      fc.record({
        n: fc.integer({ min: 2, max: 8 }),
        z: fc.integer({ min: 2, max: 4 }),
        cap: fc.integer({ min: 1, max: 4 }),
        pieces: fc.integer({ min: 1, max: 5 }),
        servesWith: fc.integer({ min: 1, max: 4 }),
        acknowledgedBy: fc.integer({ min: 1, max: 4 }),
        drained: fc.integer({ min: 1, max: 3 }),
        spread: fc.boolean(),
      }),
      ({ n, z, cap, pieces, servesWith, acknowledgedBy, drained, spread }) => {
        fc.pre(cap * z >= n && pieces <= n && drained < pieces);
        const p = plan({
          guarantees: ZONE,
          site: { zones: ZONES.slice(0, z) },
          components: [member({ replicas: n, placement: capped(cap) })],
          groups: [
            copies({ copies: pieces, servesWith, acknowledgedBy, spreadOver: spread ? Domain.ZONE : undefined }),
          ],
          rest: { pdbs: [{ components: ['node'], maxUnavailable: drained }] },
        });
        if (verifyPlan(p, 'x').errors.some((line) => !line.includes('placement/equal-zones'))) {
          return;
        }
        for (const zones of placements(n, z, cap)) {
          for (const held of (spread ? spreads : anywhere)(pieces, zones)) {
            const lost = Math.max(...held);
            expect(pieces - lost).toBeGreaterThanOrEqual(servesWith);
            expect(acknowledgedBy).toBeGreaterThan(lost);
          }
        }
        expect(pieces - drained).toBeGreaterThanOrEqual(servesWith);
      },
    ),
    { numRuns: 1000 },
  );
});

test('quorum/majority adds up the placement limits of all components of a quorum', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.record({ n: fc.integer({ min: 1, max: 3 }), cap: fc.integer({ min: 1, max: 3 }) }), {
        minLength: 1,
        maxLength: 3,
      }),
      fc.integer({ min: 2, max: 4 }),
      (parts, z) => {
        fc.pre(parts.every(({ n, cap }) => n <= cap * z) && parts.reduce((sum, { n }) => sum + n, 0) > 1);
        const total = parts.reduce((sum, { n }) => sum + n, 0);
        const components = parts.map(({ n, cap }, i) =>
          member({ name: `part${i}`, replicas: n, placement: capped(cap) }),
        );
        const p = plan({
          guarantees: ZONE,
          site: { zones: ZONES.slice(0, z) },
          components,
          groups: [voters(total, { components: components.map((c) => c.name) })],
        });
        // Each component can fill the same zone, independently of the others.
        const most = parts.reduce(
          (sum, { n, cap }) => sum + Math.max(...placements(n, z, cap).map((zones) => zones[0])),
          0,
        );
        expect(broken(p, 'quorum/majority')).toBe(2 * (total - most) <= total);
      },
    ),
    { numRuns: 300 },
  );
});

test('disruption/budget considers the worst set of evictions that the PDBs of a group allow', async () => {
  await fc.assert(
    fc.property(
      fc.array(
        fc.record({
          n: fc.integer({ min: 1, max: 3 }),
          pdb: fc.integer({ min: 0, max: 2 }),
          allows: fc.integer({ min: 1, max: 3 }),
        }),
        { minLength: 1, maxLength: 3 },
      ),
      (parts) => {
        const total = parts.reduce((sum, { n }) => sum + n, 0);
        fc.pre(total > 1);
        const components = parts.map(({ n }, i) => member({ name: `part${i}`, replicas: n }));
        // Parts with the same PDB number share one PDB.
        const pdbs = [...new Set(parts.map(({ pdb }) => pdb))].map((number) => ({
          components: components.filter((_, i) => parts[i].pdb === number).map((c) => c.name),
          maxUnavailable: parts.find(({ pdb }) => pdb === number)!.allows,
        }));
        const p = plan({
          components,
          groups: [voters(total, { components: components.map((c) => c.name) })],
          rest: { pdbs },
        });
        const pods = components.flatMap((c) => Array.from({ length: c.replicas }, () => c.name));
        let worst = 0;
        for (let set = 0; set < 2 ** pods.length; set++) {
          const gone = pods.filter((_, i) => Math.floor(set / 2 ** i) % 2 === 1);
          const allowed = pdbs.every(
            (b) => gone.filter((name) => b.components.includes(name)).length <= b.maxUnavailable,
          );
          if (allowed) {
            worst = Math.max(worst, gone.length);
          }
        }
        expect(broken(p, 'disruption/budget')).toBe(2 * (total - worst) <= total);
      },
    ),
    { numRuns: 200 },
  );
});
