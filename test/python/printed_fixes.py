"""Makes mistakes in Python, and pastes the fixes from the errors into the program."""

import ast
import inspect
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import cdk8s
import cdk8s_data as d
import cdk8s_plus_27
from cdk8s import App, Chart, Duration, Size

NAMES = {name: value for package in (cdk8s_plus_27, cdk8s, d) for name, value in vars(package).items() if name[0].isupper()}
STORAGE = d.DataStorage.persistent(Size.gibibytes(100))
STORE = d.ObjectStore.s3(bucket="shop", region="eu-central-1")
IMAGE = "registry.example.com/work:1"
VALID = {
    d.KafkaCluster: {"version": d.KafkaVersion.V4_3_1, "replicas": 3, "storage": STORAGE},
    d.PostgresCluster: {"version": d.PostgresVersion.V18, "replicas": 1, "storage": STORAGE, "guarantees": {"survives": d.Failure.NONE}},
    d.ValkeyCluster: {"version": d.ValkeyVersion.V9, "replicas": 3, "resources": {"memory": {"limit": Size.gibibytes(16)}}},
    d.CassandraCluster: {"version": d.CassandraVersion.V5_0_9, "replicas": 3, "storage": STORAGE},
    d.StreamProcessor: {
        "application": d.FlinkApplication.jar(version=d.FlinkVersion.of("1.20.3"), image=IMAGE, jar="local:///opt/work.jar", entry_class="shop.Work"),
        "parallelism": 2,
        "state": STORE,
        "release": "1",
    },
    d.TrainingJob: {
        "run": "r1",
        "framework": d.PyTorch.distributed(nodes=1),
        "image": IMAGE,
        "command": ["torchrun", "train.py"],
        "resources": {"memory": {"limit": Size.gibibytes(32)}},
        "checkpoints": d.Checkpoints.store(STORE, every=Duration.minutes(10), takes=Duration.seconds(20)),
    },
}
RULE_MISTAKES = [
    (d.KafkaCluster, {"replicas": 2}),
    (d.KafkaCluster, {"replicas": 1}),
    (d.KafkaCluster, {"replicas": 4, "guarantees": {"survives": d.Failure.ZONE}}),
    (d.KafkaCluster, {"controllers": 2}),
    (d.KafkaCluster, {"config": {"unclean.leader.election.enable": "true"}}),
    (d.KafkaCluster, {"heap": Size.mebibytes(3000), "resources": {"memory": {"limit": Size.gibibytes(4)}}}),
    (d.PostgresCluster, {"guarantees": {"survives": d.Failure.NONE, "serves_during_maintenance": True}}),
    (d.PostgresCluster, {"guarantees": {"survives": d.Failure.NONE, "recovery_point": Duration.days(2)}}),
    (d.PostgresCluster, {"accepts_plaintext": True}),
    (d.CassandraCluster, {"replication_factor": 1}),
    (d.PostgresCluster, {"backup": {"store": STORE}, "guarantees": {"survives": d.Failure.NONE, "recovery_time": Duration.hours(1)}}),
    (d.ValkeyCluster, {"accepts_password_only": True}),
    (d.StreamProcessor, {"guarantees": {"recovery_point": Duration.seconds(10)}, "checkpoint_every": Duration.minutes(5)}),
    (d.TrainingJob, {"checkpoints": None, "spot": True}),
]
# Valid code that asks for something which the system can't do, or only with another prop. The next error explains that.
NOT_SUPPORTED = ["replicas=3", "max_lag=", "failover_after=", "initialize_again="]


def error_of(construct, props, synthesizes=True):
    """Returns the error of a declaration, or an empty text. `props` takes the chart."""
    app = App()
    d.Platform.eks(region="eu-central-1", zones=["a", "b", "c"], kubernetes_version="1.34", storage_class="gp3").apply_to(app)
    chart = Chart(app, "shop", namespace="shop")
    try:
        construct(chart, "work", **props(chart))
        if synthesizes:
            app.synth_yaml()
    except (TypeError, RuntimeError) as error:
        return str(error)
    return ""


def fixes_of(message):
    return re.findall(r"^  (?:fix:|or: ) (.*)$", message, re.MULTILINE)


def is_code(fix):
    """Whether a fix is only keyword arguments, without a placeholder or a choice."""
    try:
        return bool(ast.parse(f"dict({fix})", mode="eval").body.keywords) and not re.search(r"\.\.\.|<[\w ]+>|\) or ", fix)
    except SyntaxError:
        return False


def merged(props, changes):
    return {
        **props,
        **{name: merged(props[name], new) if isinstance(props.get(name), dict) and isinstance(new, dict) else new for name, new in changes.items()},
    }


def pasted(props, fix):
    code = fix.replace("'why'", "'only a test'").replace("True or False", "False")
    return lambda chart: merged(props, eval(f"dict({code})", {**NAMES, "chart": chart}))


def without(props, path):
    name, _, rest = path.partition(".")
    return {**props, name: without(props[name], rest)} if rest else {key: props[key] for key in props if key != name}


def props_of(owner):
    return [each.name for each in inspect.signature(owner.__init__).parameters.values() if each.kind == each.KEYWORD_ONLY]


class Fixes(unittest.TestCase):
    def test_each_fix_of_a_rule_that_is_code_or_a_removal_removes_the_error(self):
        followed = []
        for construct, mistake in RULE_MISTAKES:
            props = {**VALID[construct], **mistake}
            for problem in re.split(r"\n(?! )", error_of(construct, lambda _, props=props: props)):
                headline = problem.split("\n")[0].split(": ", 1)[1]
                self.assertRegex(headline, r" \[\w+/[\w-]+\]$")
                for fix in fixes_of(problem):
                    removed = re.fullmatch(r"remove ([\w.]+)", fix)
                    code = re.sub(r" if you measure .*", "", fix)
                    if not removed and not is_code(code):
                        self.assertNotRegex(fix, r"^\w+: |\b[a-z]+[A-Z]")
                        continue
                    with self.subTest(headline, fix=fix):
                        changed = (lambda _, kept=without(props, removed[1]): kept) if removed else pasted(props, code)  # noqa: B008
                        after = error_of(construct, changed)
                        self.assertNotIn(headline, after)
                        self.assertRegex(after, r"^$|^.* \[\w+/[\w-]+\]\n")
                        followed.append(fix)
        self.assertGreater(len(followed), 50)

    def test_the_fix_for_a_wrong_value_of_each_prop_is_accepted(self):
        for construct, valid in VALID.items():
            followed = 0
            for prop in props_of(construct):
                for wrong in (-1, "two words"):
                    fix, *_ = [*fixes_of(error_of(construct, lambda _, props={**valid, prop: wrong}: props, False)), ""]
                    if not fix.startswith(f"{prop}=") or not is_code(fix) or str(wrong) in fix or any(map(fix.startswith, NOT_SUPPORTED)):
                        continue
                    followed += 1
                    with self.subTest(construct.__name__, fix=fix):
                        self.assertEqual(error_of(construct, pasted(valid, fix), False), "")
            self.assertGreater(followed, 5, construct)

    def test_the_fix_for_a_wrong_type_in_each_struct_has_the_name_of_its_prop_and_is_python(self):
        structs = [each for each in vars(d).values() if hasattr(each, "__jsii_name_mapping__")]
        checked = 0
        for struct in structs:
            for prop in props_of(struct):
                try:
                    struct(**{prop: [[1]]})
                except TypeError as error:
                    # jsii has no check for the type `any`, and the library none for structs that it only returns
                    for fix in re.findall(rf"^\w+ \S+ {prop}\b.*\n  fix: (.*)", str(error), re.MULTILINE):
                        checked += 1
                        with self.subTest(struct.__name__, fix=fix):
                            self.assertEqual(ast.parse(f"dict({fix})", mode="eval").body.keywords[0].arg, prop)
        self.assertGreater(checked, 500)


class Output(unittest.TestCase):
    def stderr_of(self, *lines):
        program = ["import cdk8s, cdk8s_data as d", "app = cdk8s.App()", "chart = cdk8s.Chart(app, 'shop', namespace='shop')", *lines, "app.synth()"]
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "main.py").write_text("\n".join(program))
            return subprocess.run([sys.executable, "main.py"], cwd=folder, capture_output=True, text=True, check=False).stderr

    def assert_only_frames_of_the_user(self, stderr):
        # The metaclass of jsii calls each constructor.
        self.assertEqual(set(re.findall(r'File ".*/(.*?)"', stderr)) - {"_runtime.py"}, {"main.py"})
        self.assertNotRegex(stderr, r"JavaScript|\.js\b")

    def test_a_rule_names_the_line_of_the_construct(self):
        stderr = self.stderr_of(
            "d.KafkaCluster(chart, 'events', version=d.KafkaVersion.V4_3_1, replicas=2, storage=d.DataStorage.persistent(cdk8s.Size.gibibytes(9)))"
        )
        self.assertRegex(
            stderr, r"\nRuntimeError: shop/events \(main\.py:4\): .*\n  fix: replicas=3\n  or:  guarantees=\{'survives': Failure\.NONE\}\n"
        )
        self.assert_only_frames_of_the_user(stderr)

    def test_a_wrong_value_and_a_wrong_type(self):
        for partitions, kind in (("0", "RuntimeError"), ("'12'", "TypeError")):
            stderr = self.stderr_of(
                "events = d.KafkaCluster.development(chart, 'events', version=d.KafkaVersion.V4_3_1)",
                f"events.add_topic('a', partitions={partitions})",
            )
            self.assertRegex(stderr, rf"\n{kind}: \S+ \(main\.py:5\): .*\n  fix: .*partitions=")
            self.assert_only_frames_of_the_user(stderr)

    def test_a_constructor(self):
        stderr = self.stderr_of("d.ValkeyCluster(chart, 'cache', version=d.ValkeyVersion.V9, replicas=3, max_connections=-1)")
        self.assertIn("shop/cache (main.py:4): max_connections: ", stderr)
        self.assert_only_frames_of_the_user(stderr)

    def test_a_warning(self):
        risk = "d.Risk.accept(d.Rule.MEMORY_HEAP, 'only a test')"
        stderr = self.stderr_of(f"d.ValkeyCluster(chart, 'cache', version=d.ValkeyVersion.V9, replicas=3, accepted_risks=[{risk}])")
        self.assertRegex(stderr, r"warning: shop/cache \(main\.py:4\): accepted_risks: .*\n  fix: remove it")

    def test_an_error_of_the_user_keeps_its_frames(self):
        self.assertIn(
            "JavaScriptError",
            self.stderr_of("d.ValkeyCluster(chart, 'cache', version=d.ValkeyVersion.V9, replicas=3)", "chart.add_dependency(chart)"),
        )


if __name__ == "__main__":
    unittest.main()
