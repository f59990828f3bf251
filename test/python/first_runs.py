"""First programs of a user who knows only the exported names. Each one synthesizes, or its error has a declaration that does."""

import re
import unittest

import cdk8s_data as d
from cdk8s import App, Chart, Size, Testing

CLUSTERS = [d.CassandraCluster, d.KafkaCluster, d.PostgresCluster, d.ValkeyCluster]


def first_run(program, namespace):
    """Returns the error of a program."""
    try:
        program(Chart(App(), "apps", namespace=namespace))
    except (TypeError, RuntimeError) as error:
        return str(error)
    raise AssertionError("the first run has passed")


def second_run(message):
    """Runs the declaration in a message with only the names that it imports, and returns the manifests."""
    declaration = re.search(r"^from .*^\)$", message, re.MULTILINE | re.DOTALL)
    if declaration is None:
        raise AssertionError(f"the error has no declaration in Python: {message}")
    names = {"app": App(), "chart": Chart(App(), "apps", namespace="apps")}
    exec(declaration[0], names)  # noqa: S102
    return str(Testing.synth(names["chart"]))


class SecondRun(unittest.TestCase):
    def synthesizes(self, program, *kept, namespace=None):
        manifests = second_run(first_run(program, namespace))
        for value in ("apiVersion", *kept):
            self.assertIn(value, manifests)

    def test_without_props(self):
        for construct in [*CLUSTERS, d.StreamProcessor, d.TrainingJob, d.BatchJob]:
            with self.subTest(construct.__name__):
                self.synthesizes(lambda chart, construct=construct: construct(chart, "first"))

    def test_development_without_a_version(self):
        for construct in CLUSTERS:
            with self.subTest(construct.__name__):
                self.synthesizes(lambda chart, construct=construct: construct.development(chart, "first"))

    def test_texts_for_sizes_and_some_replicas(self):
        for construct in CLUSTERS:
            for replicas in (1, 2, 3):
                with self.subTest(construct.__name__, replicas=replicas):
                    self.synthesizes(lambda chart, of=construct, count=replicas: of(chart, "first", replicas=count, storage="37Gi"), "37Gi")

    def test_values_as_in_a_helm_chart(self):
        resources = {"limits": {"memory": "3Gi"}}
        self.synthesizes(
            lambda chart: d.PostgresCluster(chart, "db", version=16, instances=1, storage_size="37Gi", resources=resources),
            "postgres:16.",
            "37Gi",
            "3Gi",
        )

    def test_right_types_without_a_namespace_and_guarantees(self):
        storage = d.DataStorage.persistent(Size.gibibytes(37), storage_class="quick")
        self.synthesizes(
            lambda chart: d.PostgresCluster(chart, "db", version=d.PostgresVersion.V18, replicas=1, storage=storage, cluster_name="orders"),
            "quick",
            "orders-server",
        )

    def test_names_in_snake_case_are_no_mistakes(self):
        pods = {"priority_class": "high"}
        message = first_run(lambda chart: d.ValkeyCluster(chart, "cache", replicas=3, cluster_name="sessions", pods=pods), "apps")
        self.assertNotIn("no such prop", message)
        self.assertIn("'priorityClassName': 'high'", second_run(message))

    def test_the_factories_of_applications_and_frameworks(self):
        factories = [d.FlinkApplication.jar, d.FlinkApplication.sql, d.SparkApplication.python, d.PyTorch.distributed, d.TensorFlow.multi_worker]
        for factory in factories:
            with self.subTest(factory.__qualname__):
                self.synthesizes(lambda _, factory=factory: factory())

    def test_a_flink_application_with_a_text_as_its_version(self):
        self.synthesizes(lambda _: d.FlinkApplication.jar(version="2.2", jar="local:///app/count.jar"), "2.2.0", "local:///app/count.jar")

    def test_a_training_with_a_command_line_and_gpus(self):
        self.synthesizes(
            lambda chart: d.TrainingJob(chart, "tune", image="example.com/tune:1", command="python tune.py --epochs 3", gpus=1, memory="24Gi"),
            "'tune.py', '--epochs', '3'",
            "nvidia.com/gpu",
            "24Gi",
        )


class WrongProps(unittest.TestCase):
    def setUp(self):
        self.chart = Chart(App(), "apps", namespace="apps")

    def cache(self, **props):
        return d.ValkeyCluster(self.chart, "cache", version=d.ValkeyVersion.V9, replicas=3, **props)

    def test_a_misspelled_prop_of_a_method(self):
        events = d.KafkaCluster.development(self.chart, "events", version=d.KafkaVersion.V4_3_1)
        with self.assertRaisesRegex(TypeError, "partition: there is no such prop\n  fix: partitions=12"):
            events.add_topic(name="orders", partition=12)

    def test_a_misspelled_prop_of_an_interface(self):
        kueue = d.Kueue.existing(version="0.19.2", watches_all=True)
        with self.assertRaisesRegex(TypeError, "fix: priority_class='high'"):
            kueue.queue("research", priority_clas="high")

    def test_a_misspelled_prop_of_a_struct(self):
        with self.assertRaisesRegex(TypeError, "fix: priority_class='high'"):
            d.PodOptions(priority_clas="high")

    def test_a_text_for_a_boolean(self):
        with self.assertRaisesRegex(TypeError, "internet: got 'false', expected a boolean"):
            d.PostgresExternalAccess.load_balancer(host="db.example.com", internet="false")

    def test_a_number_among_the_values_of_a_map(self):
        with self.assertRaisesRegex((TypeError, RuntimeError), "timeout"):
            self.cache(config={"hz": "10", "timeout": 300})

    def test_a_dict_in_a_list_keeps_its_keys_in_snake_case(self):
        self.cache(pods={"secret_variables": [{"name": "TOKEN", "secret_name": "tokens", "key": "cache"}]})
        self.assertIn("'name': 'tokens'", str(Testing.synth(self.chart)))

    def test_an_unknown_key_of_a_dict_in_a_list(self):
        with self.assertRaisesRegex(TypeError, "efect: there is no such prop\n  fix: effect="):
            self.cache(pods={"tolerations": [{"key": "data", "efect": "NoSchedule"}]})

    def test_a_subclass_has_its_own_props(self):
        class Cache(d.ValkeyCluster):
            def __init__(self, scope, id_, *, team, **props):
                super().__init__(scope, id_, version=d.ValkeyVersion.V9, replicas=3, **props)
                self.team = team

        self.assertEqual(Cache(self.chart, "cache", team="shop").team, "shop")


if __name__ == "__main__":
    unittest.main()
